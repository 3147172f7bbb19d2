/** Moderation rules that need no form: the switch for new listings, and examples to adopt. */
import { api, bodyOf, keyed } from '../api/client';
import { reload } from '../api/queries';
import type { components } from '../api/schema';
import type { Rule } from '../api/types';
import { useToolTexts } from '../texts/tool_texts';
import { useAction } from '../ui/action';
import { Button } from '../ui/button';
import { Checkbox } from '../ui/forms/checkbox';
import { ProblemNote } from '../ui/problem';

type Details = components['schemas']['rule_book_rule_details_request'];

const holdListings: Omit<Details, 'name'> = { type: 'everything', applies_to: ['listing'], action: 'hold' };
const holdsAllListings = ({ type, applies_to, action, newcomers_only }: Rule) =>
  type === 'everything' && applies_to.join() === 'listing' && action === 'hold' && !newcomers_only;

async function addRule(body: Details) {
  await bodyOf(api.POST('/v1/admin/rules', { params: { header: keyed }, body }));
  await reload('rules');
}

export async function removeRule(id: string) {
  await bodyOf(api.DELETE('/v1/admin/rules/{id}', { params: { path: { id } } }));
  await reload('rules');
}

export function ApprovalSwitch({ rules }: { rules: Rule[] }) {
  const t = useToolTexts().moderation;
  const holding = rules.filter(holdsAllListings);
  const toggle = useAction(async (on: boolean) => {
    if (on) await addRule({ ...holdListings, name: t.approveListings });
    else for (const { id } of holding) await removeRule(id);
  });
  return (
    <div className="case-decision case-file">
      <Checkbox
        role="switch"
        checked={toggle.isPending ? toggle.input : holding.length > 0}
        onChange={({ target }) => toggle.isPending || toggle.run(target.checked)}
      >
        <strong>{t.approveListings}</strong>
      </Checkbox>
      <p className="quiet">{t.approveListingsHint}</p>
      <ProblemNote error={toggle.error} />
    </div>
  );
}

export function RuleExamples({ rules }: { rules: Rule[] }) {
  const t = useToolTexts().ruleExamples;
  const adopt = useAction(addRule);
  const examples: (Details & { hint: string })[] = [
    { ...t.newcomers, ...holdListings, newcomers_only: true },
    { ...t.fakes, type: 'words', applies_to: ['listing'], action: 'hold', values: t.fakeWords.split(', ') },
    { ...t.contacts, type: 'contact_details', applies_to: ['question', 'review'], action: 'flag' },
    { ...t.speed, type: 'speed', applies_to: ['listing'], action: 'hold', per_hour: 20, newcomers_only: true },
  ];
  const unused = examples.filter(({ name }) => !rules.some((rule) => rule.name === name));
  if (unused.length === 0) return null;
  return (
    <section aria-labelledby="examples">
      <h2 id="examples">{t.title}</h2>
      <ul className="rows">
        {unused.map(({ hint, ...rule }) => (
          <li key={rule.name} className="row rule-example">
            <span className="row-text">
              <strong>{rule.name}</strong>
              <span className="quiet">{hint}</span>
            </span>
            <Button
              aria-label={`${t.adopt}: ${rule.name}`}
              isPending={adopt.isPending && adopt.input?.name === rule.name}
              onPress={() => adopt.run(rule)}
            >
              {t.adopt}
            </Button>
          </li>
        ))}
      </ul>
      <ProblemNote error={adopt.error} />
    </section>
  );
}
