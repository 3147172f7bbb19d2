/** Says that figures and lists are incomplete while the market fills them in after an upgrade. */
import './fill_notice.css';

import { useQuery, useQueryClient } from '@tanstack/react-query';

import { api, bodyOf } from '../../api/client';
import { useToolTexts } from '../../texts/tool_texts';
import { Icon } from '../../ui/icons';

const queryKey = ['fill progress'];
const pollMs = 3000;

export function FillNotice() {
  const t = useToolTexts().overview;
  const queries = useQueryClient();
  const { data } = useQuery({
    queryKey,
    queryFn: async () => {
      const wasComplete = queries.getQueryData<{ is_complete: boolean }>(queryKey)?.is_complete;
      const progress = await bodyOf(api.GET('/v1/admin/overview/progress'));
      if (progress.is_complete && wasComplete === false) {
        void queries.invalidateQueries({ predicate: (query) => query.queryKey[0] !== queryKey[0] });
      }
      return progress;
    },
    staleTime: 60_000,
    refetchInterval: (query) => query.state.data?.is_complete === false && pollMs,
  });
  if (!data || data.is_complete) return null;
  return (
    <p className="fill-notice" role="status">
      <Icon name="clock" />
      {data.awaits_upgrade ? t.awaitsUpgrade : t.filling({ percent: data.percent })}
    </p>
  );
}
