/** The page on which the owner connects outside services. It is no part of the draft: each form saves by itself. */
import './page.css';

import { useQuery } from '@tanstack/react-query';
import { useEffect, useState } from 'react';
import { Link, useLocation } from 'react-router';

import { api, bodyOf } from '../../../api/client';
import { useHasTrade } from '../../../office/has_trade';
import { useOwnerTexts } from '../../../texts/owner_texts';
import { Button } from '../../../ui/button';
import { Field, Form } from '../../../ui/forms/form';
import { Load } from '../../../ui/page';
import { NewSheet, setNewSheet } from '../backups/new_sheet';
import { trialQuery } from '../go_live/trial_query';
import { OwnerPage, Panel } from '../owner_page';
import { Check, Connection, formatMoment } from './connection';
import { forms } from './forms';
import { type FormName, reloadServices, type ServiceList, servicesQuery } from './requests';

export default function ServicesPage() {
  const t = useOwnerTexts();
  const query = useQuery(servicesQuery);
  const { hash } = useLocation();
  const hasTrade = useHasTrade();
  const isLoaded = !!query.data;
  useEffect(() => {
    if (isLoaded) document.getElementById(hash.slice(1))?.scrollIntoView();
  }, [hash, isLoaded]);
  return (
    <OwnerPage title={t.owner.nav.services} intro={t.services.intro}>
      <Load query={query}>
        {(list) => (
          <>
            {list.data.some(({ status }) => status === 'key_missing') && <KeyPanel />}
            {(Object.keys(forms) as FormName[])
              .filter((name) => name !== 'sendcloud' || hasTrade)
              .map((name) => (
                <div key={name} id={name} className="service">
                  <ServicePanel name={name} list={list} />
                </div>
              ))}
          </>
        )}
      </Load>
    </OwnerPage>
  );
}

function KeyPanel() {
  const t = useOwnerTexts().services.key;
  const send = ({ credentials_key = '' }) =>
    bodyOf(api.POST('/v1/admin/market/credentials-key', { body: { credentials_key } })).then(reloadServices);
  return (
    <Panel title={t.title} hint={t.hint}>
      <Form submit={t.submit} onSubmit={send}>
        <Field name="credentials_key" label={t.label} autoComplete="off" spellCheck="false" isRequired />
      </Form>
    </Panel>
  );
}

function ServicePanel({ name, list }: { name: FormName; list: ServiceList }) {
  const { services: t, actions, owner } = useOwnerTexts();
  const [isEditing, setEditing] = useState(false);
  const [isRefusalOutdated, setRefusalOutdated] = useState(false);
  const [hasMadeSheet, setMadeSheet] = useState(false);
  const paymentMode = useQuery(trialQuery).data?.payment_mode;
  const hint = name === 'stripe' && paymentMode === 'none' ? t.stripe.noPayments : t[name].hint;
  const { Fields, send } = forms[name];
  const services = list.data.filter(({ service }) => service.startsWith(name));
  const shown = services.filter(({ status, pending }) => status !== 'absent' || pending);
  const isLocked = services.some(({ status }) => status.endsWith('by_operator'));
  const hasForm = !isLocked && (isEditing || shown.length === 0);
  const current = services.find(({ status }) => status === 'in_use') ?? services.find(({ saved }) => saved);
  const [refusal] = services
    .flatMap(({ refused_entry }) => refused_entry ?? [])
    .sort((a, b) => Date.parse(b.at) - Date.parse(a.at));

  async function save(typed: Record<string, string>) {
    setRefusalOutdated(true);
    setMadeSheet(false);
    const trimmed = Object.entries(typed).map(([field, text]) => [field, text.trim()] as const);
    const values = Object.fromEntries(trimmed.filter(([, text]) => text));
    const { check, recovery_sheet: made } = await send(values);
    if (made) {
      const { url = '', key_id = '', secret_key = '' } = values;
      setNewSheet({
        secrets: {
          backup_secret: made.backup_secret,
          credentials_key: made.credentials_key,
          s3_secret: secret_key,
        },
        location: { location: made.location, s3_region: made.s3_region, s3_url: url, s3_key_id: key_id },
      });
    }
    await reloadServices();
    if (check.passed) setEditing(false);
    setRefusalOutdated(check.passed);
    setMadeSheet(!!made);
  }

  const toggle = <Button onPress={() => setEditing(!isEditing)}>{isEditing ? actions.cancel : t.change}</Button>;
  return (
    <Panel title={t[name].title} hint={isLocked ? t.locked : hint} actions={!isLocked && shown.length > 0 && toggle}>
      {shown.map((service) => (
        <Connection key={service.service} service={service} />
      ))}
      {name === 'stripe' && paymentMode === 'none' && current && (
        <div className="buttons">
          <Link className="button primary" to="/owner/go-live">
            {owner.goLive.addPayments}
          </Link>
        </div>
      )}
      {name === 'pictures' && current?.status === 'in_use' && (
        <p>
          <Link to="/owner/disk">{t.pictures.progress}</Link>
        </p>
      )}
      {name === 'backups' && <NewSheet takesFocus={hasMadeSheet} />}
      {hasForm && (
        <Form label={t[name].title} submit={t.submit} onSubmit={save}>
          <div className="service-fields" onInvalidCapture={() => setRefusalOutdated(true)}>
            <Fields current={current} locked={list.locked_choices} />
          </div>
          {services.some(({ change_waits }) => change_waits) && !(name === 'pictures' && current) && (
            <p className="quiet">
              {current?.status === 'in_use' && ['stripe', 'sendcloud'].includes(name) ? t.sameAccount : t.changeWaits}
            </p>
          )}
          {refusal && !isRefusalOutdated && (
            <Check check={refusal} summary={t.refused({ when: formatMoment(refusal.at) })} />
          )}
        </Form>
      )}
    </Panel>
  );
}
