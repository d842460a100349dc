import assert from 'node:assert/strict';
import { exampleId } from '#kit/base/ids.ts';
import { findCandidature } from '#label/candidature/candidatures/queries.ts';
import { readFiling } from '#label/candidature/filing/queries.ts';
import { type DepositContent, depositHash, frozenPart } from '#label/model/deposit-content.rules.ts';
import { sqlOn } from './other-file.ts';
import type { SeenPage, Visitor } from './visitor.ts';
import type { World } from './world.ts';

export const decided = '/decisions/digital-grenoble-repetition';
export const teamDecision = '/candidatures/digital-grenoble-repetition/decision';
const id = exampleId('candidature/digital-grenoble-repetition');

/** Puts the rehearsal candidature where the committee has given its advice on a filed version, without walking there. */
export async function bringToAdvice(world: World): Promise<void> {
  const candidature = await findCandidature(world.ctx, 'digital-grenoble-repetition');
  assert.ok(candidature);
  const { toFreeze } = await readFiling(world.ctx, candidature);
  const at = world.ctx.now();
  const { slug, carrier, title, call } = candidature;
  const content: DepositContent = {
    ...{ format: 'totem-deposit-1', candidature: slug, number: 1, at: at.toISOString(), carrier, title },
    ...{ call: { slug: call.slug, version: call.version }, attests: 'J’atteste.', ...frozenPart(toFreeze) },
  };
  const lead = [exampleId('person/territory-lead'), exampleId('mandate/territory-lead')];
  await sqlOn(
    world,
    `insert into label.deposit (id, candidature_id, number, at, person_id, mandate_id, content, sha256, pieces)
     values ($1, $2, 1, $3, $4, $5, $6, $7, '[]')`,
    [exampleId('deposit/advised'), id, at, ...lead, JSON.stringify(content), depositHash(content)],
  );
  await sqlOn(
    world,
    `insert into label.candidature_transition
       (id, candidature_id, number, from_state, event, to_state, actor, at, basis_fr, basis_en)
     values ($1, $2, 2, 'in_committee', 'advice_given', 'advised', 'committee', $3, $4, $4)`,
    [exampleId('transition/advised'), id, at, 'Avis favorable, à la majorité.'],
  );
  await moveTo(world, 'advised');
}

/** Another state, as if its steps had been taken. */
export async function moveTo(world: World, state: string): Promise<void> {
  await sqlOn(world, 'update label.candidature set state = $2 where id = $1', [id, state]);
}

/** Opens an audit on the rehearsal candidature, whose report the territory was given and answered, without walking there. */
export async function reportAudit(world: World): Promise<void> {
  await moveTo(world, 'in_audit');
  const by = [exampleId('person/programme-office'), exampleId('mandate/programme-office'), world.ctx.now()];
  const [audit, notice] = [exampleId('audit/reported'), exampleId('notice/reported')];
  await sqlOn(
    world,
    `insert into label.audit (id, candidature_id, after, person_id, mandate_id, at) values ($1, $2, '{}', $3, $4, $5)`,
    [audit, id, ...by],
  );
  await sqlOn(
    world,
    `insert into label.notice (id, candidature_id, kind, audit_id, version, said, reply_by, person_id, mandate_id, at)
     values ($1, $2, 'audit_report', $3, 1, 'Rapport.', $6::timestamptz::date, $4, $5, $6::timestamptz)`,
    [notice, id, audit, ...by],
  );
  await sqlOn(
    world,
    `insert into label.notice_reply (notice_id, said, person_id, mandate_id, at) values ($1, 'Merci.', $2, $3, $4)`,
    [notice, ...by],
  );
}

const grounds = {
  labelled: { side: 'for', reason: 'Un écosystème dense.' },
  confirmed: { side: 'for', reason: 'La feuille de route est tenue.' },
  not_confirmed: { side: 'against', reason: 'La feuille de route n’est pas tenue.' },
  revoked: { side: 'against', reason: 'La gouvernance est dissoute.' },
  sent_back: { side: 'for', reason: 'Un écosystème dense.' },
  refused: { side: 'against', reason: 'Trop peu d’entrepreneurs au comité.' },
} as const;

/** The office writes a draft towards this outcome and hands it on; on the rehearsal candidature, unless another page is given. */
export async function handOn(
  world: World,
  outcome: keyof typeof grounds,
  more: Readonly<Record<string, string>> = {},
  on = decided,
): Promise<{ office: Visitor; page: SeenPage }> {
  const office = await world.enter('mandate/programme-office');
  const form = (await office.get(`${on}/projet`)).form('Enregistrer et transmettre');
  const { side, reason } = grounds[outcome];
  const page = await office.post(form.action, {
    ...form.fields,
    ...{ outcome, 'side-C3': side, 'reason-C3': reason, ...more },
  });
  return { office, page };
}

/** The team's own page and the whole course of a refusal: told, answered, signed. */
export async function refuseIt(world: World): Promise<void> {
  await handOn(world, 'refused');
  const authority = await world.enter('mandate/deciding-authority');
  await authority.submit(await authority.get(decided), 'Prévenir le candidat');
  const lead = await world.enter('mandate/territory-lead');
  await lead.submit(await lead.get(teamDecision), 'Envoyer la réponse', {
    'Votre réponse': 'Trois arrivent.',
  });
  const signed = await authority.submit(await authority.get(decided), 'Signer la décision');
  assert.equal(signed.status, 200, signed.text.slice(0, 600));
}
