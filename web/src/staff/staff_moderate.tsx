/** What a moderator can do with content that they have come across. Opening this page changes nothing. */
import { useNavigate, useParams } from 'react-router';

import { api, bodyOf } from '../api/client';
import { StaffBidders } from '../auctions/staff_bidders';
import { useToolTexts } from '../texts/tool_texts';
import { Form } from '../ui/forms/form';
import { StaffPage } from '../ui/staff';
import { Subject } from './desks/subject';
import { ListingCorrection } from './listing_correction';

export default function Moderate() {
  const t = useToolTexts();
  const { target = '' } = useParams();
  const navigate = useNavigate();
  async function openCase() {
    const { id } = await bodyOf(api.POST('/v1/admin/cases', { body: { target_id: target } }));
    navigate(`/staff/cases/${id}`, { replace: true });
  }
  return (
    <StaffPage title={t.lists.moderate}>
      <Form submit={t.corrections.openCase} isSecondary onSubmit={openCase}>
        <p>
          <Subject id={target} />
        </p>
        <p className="quiet">{t.corrections.caseHint}</p>
      </Form>
      {target.startsWith('lst_') && <StaffBidders id={target} />}
      {target.startsWith('lst_') && <ListingCorrection id={target} />}
    </StaffPage>
  );
}
