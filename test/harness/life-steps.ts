import assert from 'node:assert/strict';
import { record } from '#journal/record.ts';
import { exampleId } from '#kit/base/ids.ts';
import type { Role, Viewer } from '#kit/context/viewer.ts';
import { takeStep } from '#label/candidature/candidatures/steps.actions.ts';
import type { CandidatureEvent } from '#label/model/candidature-states.rules.ts';
import type { NamedLabel } from '#label/model/label-request.rules.ts';
import { addCandidature, addTerritory, sqlOn } from './other-file.ts';
import { outbox } from './stored.ts';
import { SeenPage, type Visitor } from './visitor.ts';
import type { World } from './world.ts';

/** Somebody of the example's programme, as a session would know them. */
function actingAs(mandate: string, role: Role): Viewer {
  const acting = {
    id: exampleId(`mandate/${mandate}`),
    role,
    organisationId: exampleId(`organisation/${mandate}`),
    organisationSlug: mandate,
    organisationName: mandate,
  };
  return { personId: exampleId(`person/${mandate}`), name: mandate, acting, mandates: [acting] };
}

const state = actingAs('deciding-authority', 'deciding_authority');
const office = actingAs('programme-office', 'programme_office');

/** Takes a step of the label by the very door that every screen uses, at the world's present moment. */
export async function stepOn(
  world: World,
  slug: string,
  event: CandidatureEvent,
  details: { until?: string; label?: NamedLabel } = {},
): Promise<void> {
  const candidatureId = exampleId(`candidature/${slug}`);
  const viewer = ['audit_opened', 'put_back_in_play'].includes(event) ? office : state;
  const done = await record(
    world.ctx,
    { event: 'test.step', subject: `label/candidature/${candidatureId}` },
    (tx) =>
      takeStep(tx, world.ctx.now(), viewer, {
        candidatureId,
        event,
        basis: { fr: 'Essai.', en: 'Trial.' },
        details,
      }),
  );
  assert.ok(done.ok, `${event}: ${JSON.stringify(done)}`);
}

/**
 * A territory of its own (`mandate/<slug>-lead` leads it) whose candidature was just labelled for a year, as the decision would: what came
 * before is brought in by SQL.
 */
export async function addLabelled(world: World, slug: string): Promise<{ id: string; subject: string }> {
  await addTerritory(world, slug);
  await addCandidature(world, { slug, territory: slug, state: 'advised' });
  const id = exampleId(`candidature/${slug}`);
  await sqlOn(world, `update label.candidature set standing = 'real' where id = $1`, [id]);
  await stepOn(world, slug, 'labelled');
  return { id, subject: `label/candidature/${id}` };
}

/** A commitment of a candidature, unpublished, brought in by SQL. */
export async function addPromise(
  world: World,
  subject: string,
  promise: { key: string; owner?: string; due?: string | null; cents?: number | null },
): Promise<string> {
  const id = exampleId(`commitment/${promise.key}`);
  await sqlOn(
    world,
    `insert into evidence.commitment (id, subject, rank, wording_fr, owner, kind, amount_cents, due, mark, added_at, added_by)
     values ($1, $2, 1, $3, $4, 'cash', $5, $6, 'S', now(), 'test')`,
    [
      id,
      subject,
      promise.key,
      promise.owner ?? 'Métropole (fictive)',
      promise.cents ?? null,
      promise.due ?? null,
    ],
  );
  return id;
}

/** The messages that were written to an address, by their subject. */
export async function mailTo(world: World, address: string): Promise<string[]> {
  return (await outbox(world, { to: address })).map((mail) => mail.subject.replaceAll('\u00a0', ' '));
}

/** Sends a form that may carry a file, as the browser does, and follows to the page that answers. */
export async function postWithFile(
  visitor: Visitor,
  path: string,
  fields: Readonly<Record<string, string>>,
  file: File = new File([], ''),
): Promise<SeenPage> {
  const body = new FormData();
  for (const [name, value] of Object.entries(fields)) body.append(name, value);
  body.append('file', file);
  const answer = await visitor.raw(path, { method: 'POST', body });
  if (answer.status === 303) return visitor.get(answer.headers.get('location') ?? path);
  return new SeenPage(answer.status, path, await answer.text(), answer.headers);
}

/** A filed version of a candidature, with one figure and these commitments, brought in by SQL at the world's present moment. */
export async function addFiled(
  world: World,
  candidatureId: string,
  content: { jobs: number; commitments: readonly { id: string; due: string }[] },
): Promise<void> {
  const said = (text: string) => ({ fr: text, en: text });
  const given = {
    ...{ id: exampleId(`filed/${content.jobs}`), value: content.jobs, precision: 'exact', text: null },
    ...{ unit: said('emplois'), perimeter: said('Métropole'), source: null, asOf: '2026', mark: 'S' },
  };
  const commitments = content.commitments.map(({ id, due }) => ({
    ...{ id, due, wording: { fr: id, en: null }, owner: 'Métropole', kind: 'cash', amountCents: null },
  }));
  const figures = [{ indicator: 'emplois', figure: { given } }];
  const frozen = { answers: [], pieces: [], figures, commitments, letters: [] };
  await sqlOn(
    world,
    `insert into label.deposit (id, candidature_id, number, at, person_id, mandate_id, content, sha256, pieces)
     values ($1, $2, 1, $3, $1, $1, $4, $5, '[]')`,
    [crypto.randomUUID(), candidatureId, world.ctx.now(), JSON.stringify(frozen), '0'.repeat(64)],
  );
}
