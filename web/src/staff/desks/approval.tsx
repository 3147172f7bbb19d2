/** A request to move money by hand, with the buttons that approve and reject it. */
import './desks.css';

import { useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';

import { api, bodyOf, Problem } from '../../api/client';
import { queryClient, useMe } from '../../api/queries';
import { useToolTexts } from '../../texts/tool_texts';
import { formatMoment } from '../../ui/access';
import { useAction } from '../../ui/action';
import { Button } from '../../ui/button';
import { notify } from '../../ui/notices';
import { ProblemNote, problemText } from '../../ui/problem';
import { type Approval, approvalRulesQuery, readApproval } from './queries';
import { requestTitle } from './subject';

const outcomeChecksMax = 20;
const outcomeCheckMs = 250;

/** Returns a function that waits until an approved request is carried out, reloads the page's data and says how it ended. */
export function useShowOutcome() {
  const t = useToolTexts();
  return async (first: Approval) => {
    let request = first;
    for (let check = 0; request.status === 'approved' && check < outcomeChecksMax; check++) {
      await new Promise((resolve) => setTimeout(resolve, outcomeCheckMs));
      request = await readApproval(request.id);
    }
    const why = request.failure ? `: ${problemText(t, new Problem(409, request.failure))}` : '';
    notify(request.status === 'pending' ? t.desks.requested : t.approvals.statuses[request.status] + why);
    await queryClient.invalidateQueries();
  };
}

export function ApprovalEntry({ request, children }: { request: Approval; children?: ReactNode }) {
  const texts = useToolTexts();
  const t = texts.approvals;
  const { id, status, requested_by, decided_by, failure } = request;
  const isOwn = useMe()!.id === requested_by.id;
  const mayActAlone = useQuery(approvalRulesQuery).data?.may_act_alone;
  const showOutcome = useShowOutcome();
  const decide = useAction(async (step: 'approve' | 'approve-alone' | 'reject') =>
    showOutcome(await bodyOf(api.POST(`/v1/admin/approvals/{id}/${step}`, { params: { path: { id } }, body: {} }))),
  );
  return (
    <li className="request">
      <div>
        <strong>{requestTitle(texts, request)}</strong>
        {children}
        <q className="order-text">{request.note ?? request.reason}</q>
        {request.final && <span>{texts.desks.decision.isFinal}</span>}
        <span className="quiet">
          {texts.desks.requestedBy({ name: requested_by.display_name, time: formatMoment(request.created_at) })}
        </span>
        {failure && <span>{problemText(texts, new Problem(409, failure))}</span>}
      </div>
      {status === 'pending' ? (
        <div className="buttons">
          {(!isOwn || mayActAlone) && (
            <Button
              kind="primary"
              onPress={() => decide.run(isOwn ? 'approve-alone' : 'approve')}
              isPending={decide.isPending}
            >
              {isOwn ? texts.desks.approveAlone : t.approve}
            </Button>
          )}
          <Button onPress={() => decide.run('reject')} isDisabled={decide.isPending}>
            {isOwn ? t.withdraw : t.reject}
          </Button>
        </div>
      ) : (
        <strong>
          {t.statuses[status]}
          {decided_by && ` (${decided_by.display_name})`}
        </strong>
      )}
      <ProblemNote error={decide.error} />
    </li>
  );
}
