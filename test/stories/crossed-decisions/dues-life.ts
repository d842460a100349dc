// Two companies with dues, a separate count of what each has paid, and what must hold after each move.
import { membershipYear } from '#register/public.ts';
import { type ApiClient, apiAs } from '../../harness/api-client.ts';
import { exported } from '../../harness/list-steps.ts';
import type { Visitor } from '../../harness/visitor.ts';
import type { World } from '../../harness/world.ts';

export const members = '/territoire/adherents';

/** Amounts are in euros. */
export interface Account {
  readonly id: string;
  readonly name: string;
  readonly slug: string;
  dues: number;
  received: number;
  /** The part of `received` that was recorded by marking the dues as paid. */
  ticked: number;
  /** The files that were imported about it. */
  readonly files: string[];
}

export interface Life {
  readonly world: World;
  readonly team: Visitor;
  readonly api: ApiClient;
  readonly accounts: readonly Account[];
  pick<Choice>(...choices: Choice[]): Choice;
  /** Another one at each call. */
  nextNumber(): number;
  /** Compares the site with the count, in the middle of a move. */
  check(): Promise<void>;
}

export const owed = ({ dues, received }: Account): number => Math.max(dues - received, 0);

/** Each starts with dues of 300 €, of which a part is received. */
export async function startLife(world: World, pick: Life['pick'], problems: string[]): Promise<Life> {
  const [api, team] = [await apiAs(world, 'territory-lead'), await world.enter('mandate/territory-lead')];
  const accounts: Account[] = [];
  for (const [name, received] of [
    ['Kerlum', 100],
    ['Orvalys', 130],
  ] as const) {
    const { id: actorId, slug } = await api.done('POST', '/actors', { name, kind: 'startup' });
    const terms = { year: 2026, duesCents: 30_000, partPaidCents: received * 100 };
    const { id } = await api.done('POST', '/memberships', { actorId, ...terms });
    accounts.push({ id, name, slug, dues: 300, received, ticked: 0, files: [] });
  }
  let number = 0;
  const life: Life = {
    ...{ world, team, api, accounts, pick },
    nextNumber: () => ++number,
    check: async () => void problems.push(...(await problemsOf(life))),
  };
  return life;
}

async function problemsOf({ world, team, accounts }: Life): Promise<string[]> {
  const expected = accounts.reduce((sum, one) => sum + one.received, 0);
  const rows = await exported(team, await team.get(`${members}?annee=2026`), 'csv');
  const eurosIn = (text: string): number => Number(text.replace(',', '.'));
  const totals = {
    'the year’s total': Number((await membershipYear(world.ctx, 2026))?.duesPaidCents) / 100,
    'the list’s total': rows.reduce((sum, row) => sum + eurosIn(row['Montant payé']), 0),
  };
  const problems = Object.entries(totals).flatMap(([name, euros]) =>
    euros === expected ? [] : `${name} is ${euros} €, not ${expected} €`,
  );
  // Merged profiles have one name, so only their totals are compared.
  const own = accounts.map(({ name }) => rows.find((row) => row['Adhérent'] === name));
  if (own.includes(undefined)) return problems;
  for (const [at, account] of accounts.entries()) {
    const shown = [eurosIn(own[at]['Reste à payer']), own[at]['Paiement'] === 'Payée'];
    if (shown.join() !== [owed(account), owed(account) === 0].join())
      problems.push(`${account.name} owes ${owed(account)} €, but its rest and its tick are ${shown}`);
  }
  return problems;
}
