/** The export of one's data and the deletion of one's account. */
import '../ui/account.css';

import { useQuery, useQueryClient } from '@tanstack/react-query';

import { useTaxRecord } from '../accounting/tax_record';
import { KeptByLaw } from '../accounting/tax_retention';
import { api, bodyOf, Problem } from '../api/client';
import { reloadAccountData, vacationQuery } from '../api/queries';
import { formatDate } from '../texts/format';
import { useTexts } from '../texts/language';
import { Checkbox } from '../ui/forms/checkbox';
import { Form } from '../ui/forms/form';
import { notify } from '../ui/notices';
import { BackLink, Load, Page } from '../ui/page';
import { saveFile } from '../ui/save_file';

export default function AccountPrivacy() {
  const t = useTexts();
  return (
    <Page title={t.yourData.title} width="narrow" above={<BackLink to="/account" name={t.account.title} />}>
      <Export />
      <Deletion />
    </Page>
  );
}

/** An interrupted export lacks the record of 22 bytes with which a ZIP archive ends. */
const isComplete = async (archive: Blob) => (await archive.slice(-22, -18).text()) === 'PK\x05\x06';

function Export() {
  const t = useTexts();
  async function download() {
    const archive = await bodyOf(api.GET('/v1/me/export', { parseAs: 'blob' }));
    if (!(await isComplete(archive))) throw new Problem(500, 'internal');
    saveFile('my-data.zip', archive);
  }
  return (
    <section aria-labelledby="export">
      <h2 id="export">{t.yourData.exportTitle}</h2>
      <Form submit={t.yourData.download} onSubmit={download}>
        <p>{t.yourData.exportText}</p>
      </Form>
    </section>
  );
}

function Deletion() {
  const t = useTexts().yourData;
  const client = useQueryClient();
  const taxRecord = useTaxRecord();
  const queryKey = ['deletion'];
  const query = useQuery({ queryKey, queryFn: () => bodyOf(api.GET('/v1/me/deletion')) });
  async function toggle() {
    const isScheduled = !!query.data?.due_at;
    const next = isScheduled
      ? await bodyOf(api.POST('/v1/me/deletion/cancel', { body: {} }))
      : await bodyOf(api.DELETE('/v1/me'));
    client.setQueryData(queryKey, next);
    void client.invalidateQueries(vacationQuery);
    for (const key of ['my listings', 'listings']) reloadAccountData(key);
    if (isScheduled) notify(t.cancelled);
  }
  return (
    <section aria-labelledby="deletion">
      <h2 id="deletion">{t.deleteTitle}</h2>
      <Load query={query}>
        {({ due_at }) => (
          <Form submit={due_at ? t.keep : t.delete} isSecondary={!due_at} onSubmit={toggle}>
            <p role="status">{due_at ? <strong>{t.scheduled({ date: formatDate(due_at) })}</strong> : t.erased}</p>
            <p className="quiet">{due_at ? t.meanwhile : `${t.kept} ${t.grace}`}</p>
            <KeptByLaw taxDataUntil={taxRecord?.kept_until} />
            {!due_at && <Checkbox required>{t.understood}</Checkbox>}
          </Form>
        )}
      </Load>
    </section>
  );
}
