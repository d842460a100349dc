// Writes <release>.json.br: the API's writes that the release accepts on its example. Runs in its checkout: see ../README.md.
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { openPglite } from '#kit/db/pglite-source.ts';
import { onInstance } from '../instance.ts';
import { fixture, readSnapshot } from '../snapshot.ts';
import { type ApiWrite, ApiWriter, type RecordedWrite, writeApiWrites } from './writes.ts';

interface Sample {
  readonly resource: string;
  readonly name: string;
  readonly created: object;
  /** Sent one by one, so that a release refuses only those whose field it lacks. */
  readonly patches: readonly object[];
}

const actorId = '{actor}';
const payment = { paidOn: '2026-11-20', paymentMethod: 'carte', paymentReference: 'R-1' };

/** A record may name those before it. */
const samples: readonly Sample[] = [
  {
    resource: 'actors',
    name: 'actor',
    created: { name: 'Quelvara Capteurs', kind: 'startup' },
    patches: [{ website: 'https://quelvara.example' }, { name: 'Quelvara Mesures' }, { siren: '732829320' }],
  },
  { resource: 'actors', name: 'lab', created: { name: 'Institut Zorvane', kind: 'sme' }, patches: [] },
  {
    resource: 'contacts',
    name: 'contact',
    created: { actorId, name: 'Ana Fictive', email: 'ana@quelvara.example' },
    patches: [{ jobTitle: 'Directrice', phone: '06 00 00 00 00' }, { email: 'ana.fictive@quelvara.example' }],
  },
  {
    resource: 'facts',
    name: 'headcount',
    created: { actorId, type: 'headcount', date: '2025', number: 12 },
    patches: [{ number: 14 }, { confidential: true }],
  },
  {
    resource: 'facts',
    name: 'round',
    created: { actorId, type: 'round', date: '2025-03', kind: 'seed', amountCents: 150_000_000 },
    patches: [{ parties: ['Fonds fictif'] }],
  },
  {
    resource: 'memberships',
    name: 'membership',
    created: { actorId, year: 2026, duesCents: 10_000 },
    patches: [{ paid: true }, payment, { category: 'Start-up' }, { year: 2027 }],
  },
  {
    resource: 'memberships',
    name: 'unlisted',
    created: { organisation: 'Brelvane GmbH', year: 2026 },
    patches: [{ paid: true }, { organisation: 'Brelvane AG' }],
  },
  {
    resource: 'links',
    name: 'link',
    created: { actorId, targetId: '{lab}', type: 'partner_of' },
    patches: [{ since: '2020' }],
  },
  {
    resource: 'needs',
    name: 'need',
    created: { actorId, kind: 'partners', countries: ['JP'] },
    patches: [{ visibility: 'public' }, { note: 'Un distributeur' }],
  },
  {
    resource: 'notes',
    name: 'note',
    created: { actorId, body: 'Un appel' },
    patches: [{ body: 'Une visite' }],
  },
  {
    resource: 'mail-statuses',
    name: 'status',
    created: { email: 'refus@quelvara.example', status: 'objected' },
    patches: [{ since: '2026-11-01' }],
  },
  {
    resource: 'events',
    name: 'event',
    created: { title: 'Atelier fictif', startsAt: '2027-03-04T09:00:00Z', venue: 'online' },
    patches: [{ capacity: 20 }, { state: 'published' }],
  },
  {
    resource: 'registrations',
    name: 'registration',
    created: { eventId: '{event}', name: 'Bob Fictif', email: 'bob@exemple.invalid' },
    patches: [{ organisation: 'Brume' }],
  },
  {
    resource: 'posts',
    name: 'post',
    created: { title: { fr: 'Rentrée fictive' }, body: { fr: 'Un **texte**' } },
    patches: [{ title: { en: 'Autumn' } }, { state: 'published' }],
  },
];

const batch = [
  { action: 'create', data: { name: 'Borvelle', kind: 'sme' } },
  { action: 'update', id: actorId, data: { website: 'https://mesures.example' } },
];

const writes: readonly ApiWrite[] = [
  ...samples.flatMap(({ resource, name, created, patches }): ApiWrite[] => [
    { method: 'POST', path: `/${resource}`, data: created, name },
    ...patches.map((data): ApiWrite => ({ method: 'PATCH', path: `/${resource}/{${name}}`, data, name })),
  ]),
  { method: 'POST', path: '/actors/batch', data: { items: batch } },
  ...samples
    .toReversed()
    .map(({ resource, name }): ApiWrite => ({ method: 'DELETE', path: `/${resource}/{${name}}` })),
];

const [release] = process.argv.slice(2);
assert.ok(release, 'usage: record.ts <release>');
const folder = mkdtempSync(join(tmpdir(), 'totem-requests-'));
const source = await openPglite({ folder: null, template: null });
const snapshot = readSnapshot(fixture(`${release}-example.json.br`));
const recorded: RecordedWrite[] = [];
await onInstance({ source, snapshot, folder }, async ({ world }) => {
  const writer = await ApiWriter.on(world);
  for (const write of writes) {
    const outcome = await writer.send(write);
    if (outcome.status < 300) recorded.push({ ...write, ...outcome });
    else process.stdout.write(`Left out: ${JSON.stringify([write, outcome.answer]).slice(0, 400)}\n`);
  }
}).finally(() => rmSync(folder, { recursive: true }));
writeApiWrites(release, recorded);
process.stdout.write(`${recorded.length} writes of ${writes.length}\n`);
process.exit(0);
