/** The steps after the account. Nothing is saved before the last one. */
import { useIsMutating } from '@tanstack/react-query';
import { type FormEvent, useMemo, useState } from 'react';
import { useNavigate, useSearchParams } from 'react-router';

import { Problem } from '../../../api/client';
import { queryClient } from '../../../api/queries';
import { currentLanguage } from '../../../texts/language';
import { useOwnerTexts } from '../../../texts/owner_texts';
import { useAction } from '../../../ui/action';
import { Button } from '../../../ui/button';
import { ColourField, isColour } from '../colour_field';
import { Problems } from '../draft';
import { TextSetting } from '../fields';
import { limits } from '../limits';
import { LogoField } from '../logo_field';
import { LookPreview } from '../look_preview';
import { uploadKey } from '../picture_field';
import { usePreview } from '../preview';
import { Refusal } from '../refusal';
import { defaultsQuery, saveSettings } from '../requests';
import type { Settings } from '../settings';
import { forgetAnswers, settingsFrom, type StepProps, useAnswers } from './answers';
import { FeesStep, mistakesInFees } from './fees_step';
import { type Preset, PresetStep } from './preset_step';
import { RegionStep } from './region_step';
import { StepLayout, steps } from './step_layout';

export function Steps({ defaults, presets }: { defaults: Settings; presets: Preset[] }) {
  const t = useOwnerTexts();
  const navigate = useNavigate();
  const [address, setAddress] = useSearchParams();
  const { answers, answer } = useAnswers(defaults);
  const [showsMistakes, setShowsMistakes] = useState(false);
  const isUploading = useIsMutating({ mutationKey: uploadKey }) > 0;
  const language = currentLanguage();
  const document = useMemo(() => {
    const { categories, delivery } = presets.find(({ id }) => id === answers.preset) ?? defaults;
    return settingsFrom(answers, { ...defaults, delivery }, categories, language);
  }, [answers, defaults, presets, language]);
  const { shown } = usePreview(useMemo(() => ({ ...document, name: document.name || t.owner.title }), [document, t]));

  // The step is part of the address, so that the browser's Back and a reload work.
  const hasLook = document.name !== '' && isColour(document.colour);
  const step = (hasLook && steps.slice(1).find((one) => one === address.get('step'))) || 'look';
  const next = steps[steps.indexOf(step) + 1];
  const nameMistakes = document.name ? [] : [{ pointer: '/name', text: t.owner.problems.empty }];
  const mistakes = step === 'fees' ? mistakesInFees(t, answers) : nameMistakes;

  const saving = useAction(async () => {
    await saveSettings(document, 0).catch(async (error) => {
      // Somebody else has made the first settings. The page says so once it has loaded them.
      if (error instanceof Problem && error.status === 412) await queryClient.refetchQueries(defaultsQuery);
      throw error;
    });
    forgetAnswers();
    navigate('/owner', { replace: true });
  });
  function submit(event: FormEvent) {
    event.preventDefault();
    setShowsMistakes(mistakes.length > 0);
    if (mistakes.length > 0 || isUploading || saving.isPending) return;
    if (next) setAddress({ step: next });
    else saving.run();
  }
  return (
    <StepLayout step={step} palette={shown.palette} aside={<LookPreview shown={shown} isBehind={false} />}>
      <Problems value={showsMistakes ? mistakes : []}>
        <form className="form" onSubmit={submit}>
          {step === 'look' && <LookStep answers={answers} answer={answer} />}
          {step === 'preset' && <PresetStep answers={answers} answer={answer} presets={presets} />}
          {step === 'region' && <RegionStep answers={answers} answer={answer} />}
          {step === 'fees' && <FeesStep answers={answers} answer={answer} />}
          <Refusal error={saving.error} document={document} />
          <div className="buttons setup-buttons">
            {step !== 'look' && (
              <Button onPress={() => setAddress({ step: steps[steps.indexOf(step) - 1]! })}>
                {t.owner.setup.back}
              </Button>
            )}
            <Button kind="primary" type="submit" isPending={saving.isPending || isUploading}>
              {next ? t.owner.setup.next : t.owner.setup.finish}
            </Button>
          </div>
        </form>
      </Problems>
    </StepLayout>
  );
}

function LookStep({ answers, answer }: StepProps) {
  const t = useOwnerTexts().owner;
  return (
    <>
      <TextSetting
        pointer="/name"
        label={t.parts.name}
        maxLength={limits.nameLength}
        value={answers.name}
        onChange={(name) => answer({ name })}
      />
      <LogoField value={answers} onChange={answer} />
      <ColourField value={answers.colour} onChange={(colour) => answer({ colour })} />
    </>
  );
}
