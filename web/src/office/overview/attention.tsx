/** The rows of the list "To do", counted by their kinds. */
import { Link } from 'react-router';

import { useToolTexts } from '../../texts/tool_texts';
import { Icon } from '../../ui/icons';
import { Load } from '../../ui/page';
import { toDoPath } from '../../ui/staff_menu_entries';
import { useWorkCounts } from '../to_do/queries';

export function Attention() {
  const { overview: t, toDo } = useToolTexts();
  return (
    <section className="attention" aria-labelledby="attention">
      <h2 id="attention">{t.attention}</h2>
      <Load query={useWorkCounts()} ghost={<p />}>
        {(counts) =>
          counts.length === 0 ? (
            <p className="quiet">
              <Icon name="check" />
              {t.nothingWaits}
            </p>
          ) : (
            <ul>
              {counts.map(({ kind, count }) => (
                <li key={kind}>
                  <Link to={`${toDoPath}?kind=${kind}`}>
                    <strong>{count}</strong> {toDo.kinds[kind]({ count })}
                  </Link>
                </li>
              ))}
            </ul>
          )
        }
      </Load>
    </section>
  );
}
