/** The moderation rules. */
import './case.css';

import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';

import { api, bodyOf, keyed } from '../api/client';
import { reload } from '../api/queries';
import type { Rule } from '../api/types';
import { useToolTexts } from '../texts/tool_texts';
import { useAction } from '../ui/action';
import { Button } from '../ui/button';
import { Checkbox } from '../ui/forms/checkbox';
import { Field, Form } from '../ui/forms/form';
import { WholeNumberField } from '../ui/forms/whole_number_field';
import { OneOf } from '../ui/next_step';
import { Load } from '../ui/page';
import { ProblemNote } from '../ui/problem';
import { StaffPage } from '../ui/staff';
import { ApprovalSwitch, removeRule, RuleExamples } from './rule_examples';

export default function Rules() {
  const { moderation: t, actions } = useToolTexts();
  const query = useQuery({ queryKey: ['rules'], queryFn: () => bodyOf(api.GET('/v1/admin/rules')) });
  const [edited, setEdited] = useState<Partial<Rule>>();
  const remove = useAction(removeRule);
  return (
    <StaffPage title={t.rules}>
      {edited ? (
        <RuleForm rule={edited} onClose={() => setEdited(undefined)} />
      ) : (
        <>
          <div className="toolbar">
            <Button kind="primary" onPress={() => setEdited({})}>
              {t.newRule}
            </Button>
          </div>
          <ProblemNote error={remove.error} />
          <Load query={query}>
            {({ data }) => (
              <div className="case-file">
                <ApprovalSwitch rules={data} />
                <ul className="rows">
                  {data.map((rule) => (
                    <li key={rule.id} className="row">
                      <span className="case-row">
                        <strong>{rule.name}</strong>
                        <span className="quiet">
                          {t.ruleTypes[rule.type]} · {t.ruleActions[rule.action]} ·{' '}
                          {rule.applies_to.map((kind) => t.kinds[kind]).join(', ')}
                          {rule.newcomers_only && ` · ${t.newcomersOnly}`}
                        </span>
                      </span>
                      <Button kind="plain" onPress={() => setEdited(rule)}>
                        {actions.edit}
                      </Button>
                      <Button kind="plain" onPress={() => remove.run(rule.id)}>
                        {actions.remove}
                      </Button>
                    </li>
                  ))}
                </ul>
                <RuleExamples rules={data} />
              </div>
            )}
          </Load>
        </>
      )}
    </StaffPage>
  );
}

function RuleForm({ rule, onClose }: { rule: Partial<Rule>; onClose: () => void }) {
  const { moderation: t, actions } = useToolTexts();
  const [type, setType] = useState(rule.type ?? 'words');
  const kinds = Object.keys(t.kinds) as Rule['applies_to'];
  async function save({ name = '', action, values = '', per_hour, ...checked }: Record<string, string>) {
    const body = {
      name,
      type,
      action: action as Rule['action'],
      applies_to: kinds.filter((kind) => checked[kind]),
      values: values.split('\n').filter((line) => line.trim()),
      per_hour: per_hour ? Number(per_hour) : undefined,
      newcomers_only: checked.newcomers_only || rule.newcomers_only ? !!checked.newcomers_only : undefined,
    };
    if (body.applies_to.length === 0) body.applies_to = kinds;
    if (rule.id) await bodyOf(api.PATCH('/v1/admin/rules/{id}', { params: { path: { id: rule.id } }, body }));
    else await bodyOf(api.POST('/v1/admin/rules', { params: { header: keyed }, body }));
    await reload('rules');
    onClose();
  }
  return (
    <Form submit={actions.save} onSubmit={save} actions={<Button onPress={onClose}>{actions.cancel}</Button>}>
      <Field name="name" label={t.ruleName} defaultValue={rule.name} maxLength={60} isRequired autoFocus />
      <OneOf
        name="type"
        label={t.ruleType}
        choices={t.ruleTypes}
        value={type}
        onChange={(chosen) => setType(chosen as Rule['type'])}
      />
      {(type === 'words' || type === 'known_pictures') && (
        <Field key={type} name="values" label={t.ruleValues[type]} rows={5} defaultValue={rule.values?.join('\n')} />
      )}
      {type === 'speed' && (
        <WholeNumberField name="per_hour" label={t.perHour} defaultValue={String(rule.per_hour ?? 20)} isRequired />
      )}
      <fieldset className="field-group">
        <legend>{t.appliesTo}</legend>
        <div className="buttons">
          {kinds.map((kind) => (
            <label key={kind} className="chip">
              <input type="checkbox" name={kind} defaultChecked={rule.applies_to?.includes(kind)} /> {t.kinds[kind]}
            </label>
          ))}
        </div>
      </fieldset>
      <div>
        <Checkbox name="newcomers_only" defaultChecked={!!rule.newcomers_only}>
          {t.newcomersOnly}
        </Checkbox>
        <p className="quiet">{t.newcomersHint}</p>
      </div>
      <OneOf name="action" label={t.ruleAction} choices={t.ruleActions} defaultValue={rule.action ?? 'hold'} />
    </Form>
  );
}
