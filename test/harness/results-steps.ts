// Real labels, commitments and awards on the example's office, beside its rehearsal books.
import { recordReturn } from '#funding/awards/investment.actions.ts';
import { publishCall } from '#funding/calls/actions.ts';
import { openEnvelope } from '#funding/envelopes/envelope.actions.ts';
import {
  type Fields,
  played,
  rehearsalIbans,
  rehearsalSirets,
  rehearseProject,
  Stage,
} from '#funding/example/example.ts';
import { findEnvelope } from '#funding/ledger/envelopes.queries.ts';
import { record } from '#journal/record.ts';
import { exampleId } from '#kit/base/ids.ts';
import { ok, present } from '#kit/base/result.ts';
import { fictitiousIban, fictitiousSiret } from './fictitious-numbers.ts';
import { stepOn } from './life-steps.ts';
import { addCandidature, addTerritory, sqlOn } from './other-file.ts';
import type { World } from './world.ts';

export function sirenOfCompany(number: number): string {
  return fictitiousSiret(number).slice(0, 9);
}

/** Gives a new territory the label today, for ten years. */
export async function giveLabel(world: World, slug: string): Promise<void> {
  await addTerritory(world, slug);
  await addCandidature(world, { slug, territory: slug, state: 'advised' });
  await sqlOn(world, `update label.candidature set standing = 'real' where slug = $1`, [slug]);
  await stepOn(world, slug, 'labelled', { until: `${world.ctx.now().getFullYear() + 10}-12-31` });
}

export interface Pledge {
  readonly wording: string;
  readonly kind: 'cash' | 'in_kind' | 'result';
  readonly due: string;
  readonly euros?: number;
  readonly jobs?: number;
  readonly keptOn?: string;
}

/** Published commitments of a label, and their deliveries, brought in by SQL. */
export async function addPledges(world: World, slug: string, pledges: readonly Pledge[]): Promise<void> {
  const [{ id: label }] = await sqlOn(world, 'select id from label.candidature where slug = $1', [slug]);
  const at = world.ctx.now();
  const subject = `label/candidature/${label}`;
  for (const [rank, { wording, kind, due, euros, jobs, keptOn }] of pledges.entries()) {
    const id = crypto.randomUUID();
    const target = { indicator: 'directory:company_jobs', name: { fr: 'Emplois', en: 'Jobs' }, value: jobs };
    await sqlOn(
      world,
      `insert into evidence.commitment (id, subject, rank, wording_fr, owner, kind, amount_cents, due, target, mark, added_at, added_by)
       values ($1, $2, $3, $4, 'Métropole', $5, $6, $7, $8, 'S', $9, 'test')`,
      [
        id,
        subject,
        rank + 1,
        wording,
        kind,
        euros ? euros * 100 : null,
        due,
        jobs ? JSON.stringify(target) : null,
        at,
      ],
    );
    await sqlOn(world, `insert into evidence.commitment_publication values ($1, $2, 'test')`, [id, at]);
    if (keptOn)
      await sqlOn(
        world,
        `insert into label.delivery (id, candidature_id, commitment_id, outcome, happened, said, url, seen_on, at, person_id, mandate_id)
         values ($1, $2, $1, 'kept', $3, 'Constaté sur place.', 'https://exemple.invalid/', '2026-11-23', $4, $1, $1)`,
        [id, label, keptOn, at],
      );
  }
  await record(world.ctx, { event: 'commitment.added', subject }, async () => ok(null));
}

const funds = {
  acceleration: { name: 'Fonds', purpose: 'accelerator' },
  attractiveness: { name: 'Salons', purpose: 'event_abroad' },
  other: { name: 'Divers', purpose: 'project' },
} as const;

/** One real envelope and one open call for each of two axes, and for neither. */
export async function openFunds(world: World): Promise<void> {
  const stage = new Stage(world.ctx);
  const day = stage.day(-60);
  const shared = {
    day,
    act: 'Convention',
    standing: 'real',
    amount: '90 000 000',
    credits: '90 000 000',
    manager: exampleId('organisation/fonds-repetition'),
    funder: 'Financeur',
    siret: rehearsalSirets[0],
    iban: rehearsalIbans[0],
  };
  const rules = {
    opensOn: day,
    grant: 'yes',
    'track-1-name': 'Projets',
    threshold: '90 000 000',
    operator: 'above',
  };
  for (const [axis, { name, purpose }] of Object.entries(funds)) {
    const { slug } = played(
      await openEnvelope(await stage.hand('operator'), stage.sent({ ...shared, axis, nameFr: name })),
    );
    const envelope = present(await findEnvelope(world.ctx, slug), 'it was just opened');
    played(
      await publishCall(
        await stage.hand('fund-manager'),
        envelope,
        stage.sent({ ...rules, purpose, titleFr: name }),
      ),
    );
  }
}

export interface Grant {
  readonly company: number;
  readonly axis: keyof typeof funds;
  /** In euros. Only the first is paid. */
  readonly tranches: readonly [number, ...number[]];
  readonly reported?: Fields;
}

/** Awards a grant and pays its first tranche, within the last month. Answers its id. */
export function payGrant(world: World, { company, axis, tranches, reported }: Grant): Promise<string> {
  return rehearseProject(new Stage(world.ctx), {
    key: crypto.randomUUID(),
    by: 1,
    call: funds[axis].name.toLowerCase(),
    title: `Projet ${company}`,
    instrument: 'grant',
    tranches,
    days: -25,
    until: 'paid',
    papers: true,
    says: {
      beneficiary: `Entreprise ${company}`,
      siret: fictitiousSiret(company),
      iban: fictitiousIban(company),
      spent: String(tranches[0] * 3),
      ...reported,
    },
  });
}

export async function recoverGrant(world: World, id: string, euros: number): Promise<void> {
  const stage = new Stage(world.ctx);
  const fields = {
    kind: 'repayment',
    amount: String(euros),
    day: stage.day(0),
    act: 'Titre',
    bankReference: 'R1',
  };
  await stage.step(recordReturn, await stage.hand('fund-manager'), id, fields);
}
