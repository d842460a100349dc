import { ok } from '#kit/base/result.ts';
import type { BackupHost } from '#kit/context/hosting.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import { bucketAddress } from '#kit/files/s3-place.ts';
import { byField } from '#kit/forms/declare-form.tsx';
import { download } from '#kit/http/answers.ts';
import { found, Stop } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { requireFreshSignIn } from '#people/public.ts';
import { type BackupChoices, saveBackupSettings } from './actions.ts';
import { backupRefusals, backupWords as w } from './messages.ts';
import { findBackupSettings } from './queries.ts';
import { type BackupSettings, backupSettingsPath, healthPath } from './rules.ts';

interface Loaded {
  readonly host: BackupHost | null;
  readonly settings: BackupSettings | null;
}

/** Anybody can be its administrator, so it shows no path or error of the server, and starts no work. */
export function isPublicDemo({ site }: Visit): boolean {
  return site.demo && site.publicDemo === true;
}

async function load(visit: Visit): Promise<Loaded> {
  if (isPublicDemo(visit)) throw new Stop('FORBIDDEN', w.inDemo);
  return { host: visit.ctx.hosting?.backups ?? null, settings: await findBackupSettings(visit.ctx) };
}

const plain = { autocomplete: 'off' } as const;

function bucketFields(hasSecret: boolean) {
  const asked = (field: FormField<string>): FormField<string> =>
    field.onlyWith('place', ['bucket']).map((text) => text ?? '', String);
  const word = (field: FormField<string>): FormField<string> =>
    asked(field.check((text) => !/^\w[!-~]*$/.test(text) && 'NAME_INVALID'));
  const endpoint = ask
    .text(w.endpoint, { ...plain, hint: w.endpointHint })
    .map((text) => (text.includes('://') ? text : `https://${text}`), String)
    .check((url) => !(/^https?:\/\/[^\s?#@]+$/i.test(url) && URL.canParse(url)) && 'ENDPOINT_INVALID');
  const secret = ask.text(w.secretAccessKey, { ...plain, hint: hasSecret ? w.secretKept : undefined });
  const fields = {
    endpoint: asked(endpoint),
    bucket: word(ask.text(w.bucket, plain)),
    region: word(ask.text(w.region, { ...plain, width: 'medium' })),
    accessKeyId: word(ask.text(w.accessKeyId, plain)),
    secretAccessKey: asked(secret.ifBlank('')),
  };
  return ask.section(w.bucketTitle, fields, {
    kind: 'group',
    hint: w.bucketHint,
    when: { name: 'place', is: ['bucket'] },
  });
}

const blank = ask.fixed('');
const noBucket = {
  endpoint: blank,
  bucket: blank,
  region: blank,
  accessKeyId: blank,
  secretAccessKey: blank,
};

const publicKeyField = ask
  .text(w.publicKey, { ...plain, hint: w.publicKeyHint, max: 3000 })
  .check((text) => /AGE-SECRET-KEY/i.test(text) && 'KEY_PRIVATE')
  .map((text) => text.replace(/^#?\s*public key:\s*/i, ''), String)
  .or('');

function placeOf({ host, settings }: Loaded): BackupChoices['place'] {
  if (settings?.state === 'off') return 'none';
  return settings?.bucket && host?.isPlaceFixed === false ? 'bucket' : 'server';
}

function fieldsFor(_: Visit, loaded: Loaded): FormField<BackupChoices> {
  const { host, settings } = loaded;
  const offersBucket = host?.isPlaceFixed === false;
  const places = { bucket: w.inBucket, server: offersBucket ? w.server : w.fixed, none: w.none };
  const among: BackupChoices['place'][] = offersBucket ? ['bucket', 'server', 'none'] : ['server', 'none'];
  return ask.group<BackupChoices>({
    place: host
      ? ask.choice(w.place, places, { kind: 'radio', among, hint: w.placeHint })
      : ask.fixed(placeOf(loaded)),
    ...(offersBucket ? bucketFields(Boolean(settings?.bucket)) : noBucket),
    publicKey: host?.fixedPublicKey === null ? publicKeyField : ask.fixed(settings?.publicKey ?? ''),
    sendsAlerts: ask.tick(w.sendsAlerts),
  });
}

/** Whether other people could then read the backups, or the present ones no longer could. */
function changesReaders(before: BackupSettings | null, choices: BackupChoices): boolean {
  if (choices.publicKey !== (before?.publicKey ?? '')) return true;
  return (
    choices.place === 'bucket' && bucketAddress(choices) !== (before?.bucket && bucketAddress(before.bucket))
  );
}

const settingsForm = fieldForm({
  load,
  fields: fieldsFor,
  form: ({ lang }, loaded) => ({
    path: backupSettingsPath,
    saved: {
      ...loaded.settings?.bucket,
      place: placeOf(loaded),
      publicKey: loaded.settings?.publicKey,
      sendsAlerts: loaded.settings?.sendsAlerts ?? true,
    },
    button: w.save[lang],
  }),
  act: async (visit, { host, settings }, { values }) => {
    if (changesReaders(settings, values)) await requireFreshSignIn(visit);
    return saveBackupSettings(visit.ctx, host, values);
  },
  refusals: backupRefusals,
  back: () => healthPath,
});

/** It stores nothing: pasting the public key afterwards shows that the file was saved. */
const newKeyForm = fieldForm({
  load: async (visit) => found((await load(visit)).host),
  form: ({ lang }) => ({
    path: backupSettingsPath,
    hidden: { act: 'key' },
    intro: w.newKeyHint[lang],
    data: { turbo: 'false' },
    button: { label: w.newKey[lang], kind: 'secondary' },
  }),
  act: async (_, host) => ok(await host.newKeyFile()),
  refusals: {},
  next: (text) => download(text, 'totem-backup-key.txt', 'text/plain; charset=utf-8'),
  back: () => backupSettingsPath,
});

/** GET /site/etat/sauvegardes */
export const showBackupSettings: Screen = async (visit) => {
  const { lang } = visit;
  const loaded = isPublicDemo(visit) ? null : await load(visit);
  const host = loaded?.host;
  return page(visit, {
    title: w.settings[lang],
    crumbs: [{ path: healthPath, label: w.health[lang] }],
    heading: { lead: host && w.lead[lang] },
    body: (
      <>
        {!host && <Notice kind="info" text={(loaded ? w.unavailable : w.inDemo)[lang]} />}
        {host?.fixedPublicKey === null && <newKeyForm.Form visit={visit} thing={host} />}
        {loaded && <settingsForm.Form visit={visit} thing={loaded} />}
      </>
    ),
  });
};

export const postBackupSettings: Screen = byField('act', {
  key: newKeyForm.postOn(showBackupSettings),
  '': settingsForm.postOn(showBackupSettings),
});
