// Random steps on a plan's funding, and a separate account of what they must give. Amounts are in euros.
import assert from 'node:assert/strict';
import { record } from '#journal/record.ts';
import { commitmentWords } from '#label/candidature/commitments/messages.ts';
import { noteWords } from '#label/candidature/council-note/messages.ts';
import { letterWords } from '#label/candidature/letters/messages.ts';
import { lineRequestPath } from '#label/candidature/letters/paths.rules.ts';
import { refusalWords } from '#label/candidature/letters/refusals/messages.ts';
import { letterSigningWords } from '#label/candidature/letters/signing.messages.ts';
import { newAction, newFundingLine, type PlanChange } from '#label/candidature/plan/draft.rules.ts';
import { readPlanDraft } from '#label/candidature/plan/queries.ts';
import { writePlan } from '#label/candidature/plan/store.actions.ts';
import { outsideVoteWords } from '#label/candidature/team/outside-vote.messages.ts';
import type { FunderKind, FundingState, PlanAmount } from '#label/model/plan.rules.ts';
import { rehearsal } from './letter-steps.ts';
import { recordResolution } from './pledge-steps.ts';
import { randomFrom } from './random-national-list.ts';
import { outbox, storedRow } from './stored.ts';
import type { Visitor } from './visitor.ts';
import type { World } from './world.ts';

export const planYears = [2027, 2028, 2029];
export const council = 'Armor Agglomération';
const slug = rehearsal.replace('/candidatures/', '');
const dossier = `${rehearsal}/dossier`;
const names = 'Glycine Tamaris Acacia Bouleau Myrtille Cormoran Albatros Bruyère Tramontane Zéphyr'.split(
  ' ',
);

export interface Line {
  id: string;
  funder: string;
  funderKind: FunderKind | null;
  kind: 'cash' | 'in_kind';
  total: number | null;
  /** As last typed in the plan. */
  typedYears: number[];
  /** For each state, the amount that its evidence gives. */
  evidence: Map<FundingState, number | null>;
  request?: { link: string; id: string; total: number | null; isSigned: boolean };
  /** A letter brought it, and takes it away. */
  isLetters?: boolean;
}

export function added(amounts: readonly (number | null)[]): number {
  return amounts.reduce<number>((total, one) => total + (one ?? 0), 0);
}

export function yearsOf({ typedYears, total }: Line): number[] {
  return total !== null && added(typedYears) <= total ? typedYears : [];
}

export function stateOf({ evidence, total }: Line): FundingState {
  const states = ['paid', 'voted', 'promised', 'toVote', 'asked'] as const;
  return states.find((state) => evidence.get(state) === total) ?? 'planned';
}

function amountOf(years: readonly number[]): PlanAmount {
  const byYear = Object.fromEntries(years.map((euros, rank) => [planYears[rank], euros * 100]));
  return { totalCents: years.length > 0 ? added(years) * 100 : null, byYear };
}

export class RandomPlan {
  lines: Line[] = [];
  costs: number[] = [];
  readonly #world: World;
  readonly #lead: Visitor;
  readonly #candidatureId: string;
  readonly #random: ReturnType<typeof randomFrom>;
  readonly #actionId = crypto.randomUUID();
  readonly #names = [...names];
  #notePath = '';

  constructor(world: World, lead: Visitor, candidatureId: string, seed: number) {
    this.#world = world;
    this.#lead = lead;
    this.#candidatureId = candidatureId;
    this.#random = randomFrom(seed);
  }

  /** Replaces the example's lines by the council's and three others. */
  async begin(): Promise<void> {
    const { funding } = await readPlanDraft(this.#world.ctx, this.#candidatureId);
    await this.#write(funding.map(({ id }) => ({ kind: 'remove', of: 'funding', id })));
    await this.changeCosts();
    await this.#addLine(council, 'council', 'cash');
    for (const kind of ['private', 'public', 'private'] as const)
      await this.#addLine(this.#name(), kind, 'cash');
    await this.#addLine(this.#name(), 'private', 'in_kind');
  }

  /** Merges these lists at random. Each keeps its order. */
  interleaved<Step>(lists: readonly (readonly Step[])[]): Step[] {
    const queues = lists.map((list) => [...list]);
    return lists
      .flat()
      .map(() => this.#random.pick(queues.flatMap((queue) => queue.map(() => queue))).shift());
  }

  #name(): string {
    return `Fonds ${this.#names.shift()} (fictif)`;
  }

  #euros(): number {
    return (1 + this.#random.below(400)) * 1000;
  }

  #among(test: (line: Line) => boolean | undefined): Line | undefined {
    const lines = this.lines.filter(test);
    return lines.length > 0 ? this.#random.pick(lines) : undefined;
  }

  async #write(changes: PlanChange[]): Promise<void> {
    const { ctx } = this.#world;
    const writer = { candidatureId: this.#candidatureId, at: ctx.now(), addedBy: 'system/test' };
    const event = { event: 'plan.changed', subject: `label/draft/${this.#candidatureId}` };
    assert.deepEqual(await record(ctx, event, (tx) => writePlan(tx, writer, changes)), {
      ok: true,
      value: null,
    });
  }

  async #typeYears(line: Line, years: number[]): Promise<void> {
    const { id, funder, funderKind, kind } = line;
    const { funding } = await readPlanDraft(this.#world.ctx, this.#candidatureId);
    const before = funding.find((one) => one.id === id) ?? newFundingLine(id, funder);
    await this.#write([{ kind: 'funding', line: { ...before, funderKind, kind, amount: amountOf(years) } }]);
    this.#setTotal(line, years.length > 0 ? added(years) : null);
    line.typedYears = years;
  }

  #setTotal(line: Line, total: number | null): void {
    if (total !== line.total) line.evidence.delete('paid');
    line.total = total;
  }

  async #addLine(funder: string, funderKind: FunderKind, kind: Line['kind']): Promise<void> {
    const line = {
      id: crypto.randomUUID(),
      funder,
      funderKind,
      kind,
      total: null,
      typedYears: [],
      evidence: new Map(),
    };
    this.lines.push(line);
    await this.#typeYears(
      line,
      planYears.map(() => this.#euros()),
    );
  }

  async changeCosts(): Promise<void> {
    this.costs = planYears.map(() => 3 * this.#euros());
    const action = { ...newAction(this.#actionId, 'Ouvrir le totem'), cost: amountOf(this.costs) };
    await this.#write([{ kind: 'action', action }]);
  }

  /** A line without a figure gets one first. */
  async changeYears(): Promise<void> {
    const line = this.#among((one) => one.total === null) ?? this.#among((one) => stateOf(one) !== 'planned');
    await this.#typeYears(
      line ?? this.#random.pick(this.lines),
      planYears.map(() => this.#euros()),
    );
  }

  async clearAmount(): Promise<void> {
    await this.#typeYears(this.#random.pick(this.lines), []);
  }

  async #amend(line: Line, answers: Record<string, string>): Promise<void> {
    const form = (await this.#lead.get(`${dossier}/engagements/${line.id}`)).form(commitmentWords.amend);
    (await this.#lead.send(form, { at: '2026-11-10', words: 'Courrier', ...answers })).withStatus(200);
  }

  /** On the page of commitments. */
  async revise(): Promise<void> {
    const line = this.#among((one) => !one.evidence.has('paid')) ?? assert.fail();
    line.total = 2 * this.#euros();
    await this.#amend(line, { what: 'amount_set', amount: String(line.total) });
  }

  async pay(): Promise<void> {
    const line = this.#random.pick(this.lines);
    await this.#amend(line, { what: 'fulfilled' });
    line.evidence.set('paid', line.total);
  }

  async #invite(path: string, answers: Record<string, string>): Promise<{ link: string; id: string }> {
    const email = `${crypto.randomUUID()}@exemple.invalid`;
    const form = (await this.#lead.get(path)).form(letterWords.invite);
    const page = (await this.#lead.send(form, { email, ...answers })).withStatus(200);
    const link =
      page.root.querySelector('.notice a[href^="/lettres/"]')?.getAttribute('href') ?? assert.fail();
    const { id } = await storedRow(this.#world, 'label.letter_invitation', { recipient_email: email });
    return { link, id: String(id) };
  }

  async ask(): Promise<void> {
    const line = this.#among((one) => !one.request && one.funderKind !== 'council');
    if (!line) return;
    const { link, id } = await this.#invite(lineRequestPath(slug, line.id), {});
    const asked = line.total === null ? 'montant à préciser' : line.total.toLocaleString('fr');
    const [mail] = await outbox(this.#world, { body: link });
    assert.ok(mail.body.includes(asked), mail.body);
    (await this.#world.visitor().get(link))
      .shows(line.funder, asked)
      .lacks(...this.lines.filter((one) => one !== line).map((one) => one.funder));
    line.request = { link, id, total: line.total, isSigned: false };
    line.evidence.set('asked', line.total);
  }

  async #sign(link: string, answers: Record<string, string>): Promise<void> {
    const signatory = this.#world.visitor();
    const form = (await signatory.get(link)).form(letterSigningWords.preview);
    const letter = {
      name: 'Soizic Fictive',
      capacity: 'Directrice',
      body: 'Nous soutenons ce projet.',
      listed: true,
    };
    const preview = await signatory.send(form, { ...letter, ...answers });
    (await signatory.send(preview.form(letterSigningWords.sign))).withStatus(200);
  }

  async #answer(changes: boolean): Promise<void> {
    const line = this.#among((one) => one.request && !one.request.isSigned);
    if (!line?.request) return;
    const total = changes ? 2 * this.#euros() : line.request.total;
    await this.#sign(line.request.link, changes ? { promise_amount: String(total) } : {});
    line.request.isSigned = true;
    this.#setTotal(line, total);
    line.evidence.delete('asked');
    line.evidence.set('promised', total);
  }

  confirm(): Promise<void> {
    return this.#answer(false);
  }

  signAnotherAmount(): Promise<void> {
    return this.#answer(true);
  }

  async pledgeUnasked(): Promise<void> {
    const funder = this.#name();
    const total = this.#euros();
    const { link, id } = await this.#invite(`${dossier}/lettres`, { structure: funder });
    await this.#sign(link, { promise: 'cash', promise_wording: 'Un prix', promise_amount: String(total) });
    const stored = await storedRow(this.#world, 'evidence.commitment', { owner: funder });
    this.lines.push({
      id: String(stored['id']),
      funder,
      funderKind: null,
      kind: 'cash',
      total,
      typedYears: [],
      evidence: new Map([['promised', total]]),
      request: { link, id, total, isSigned: true },
      isLetters: true,
    });
  }

  async decline(): Promise<void> {
    const line = this.#among((one) => one.request && !one.request.isSigned);
    if (!line?.request) return;
    const signatory = this.#world.visitor();
    (await signatory.send((await signatory.get(line.request.link)).form(refusalWords.decline))).withStatus(
      200,
    );
    line.evidence.delete('asked');
    delete line.request;
  }

  async revoke(): Promise<void> {
    const line = this.#among((one) => one.request?.isSigned);
    if (!line?.request) return;
    const path = `${dossier}/lettres/${line.request.id}/revocation`;
    (await this.#lead.post(path, { once: crypto.randomUUID() })).withStatus(200);
    line.evidence.delete('promised');
    delete line.request;
    if (line.isLetters) this.lines = this.lines.filter((one) => one !== line);
  }

  get #ofCouncil(): Line[] {
    return this.lines.filter((one) => one.funderKind === 'council');
  }

  /** The note's form proposes the plan's council, and takes its line untyped. */
  async writeNote(): Promise<void> {
    const total = this.#euros() + 1;
    const wording = 'Financer le salon';
    const pledge = {
      'pledges-1-wording': wording,
      'pledges-1-kind': 'cash',
      'pledges-1-amount': String(total),
    };
    const form = (await this.#lead.get(`${dossier}/notes`)).form(noteWords.create);
    this.#notePath = (await this.#lead.send(form, pledge)).withStatus(200).path;
    const { id } = await storedRow(this.#world, 'evidence.commitment', { wording_fr: wording });
    const line = { id: String(id), funder: council, total, typedYears: [], evidence: new Map() };
    this.lines.push({ ...line, funderKind: 'council', kind: 'cash' });
  }

  async sendNote(): Promise<void> {
    const note = await this.#lead.get(this.#notePath);
    const recipient = String(note.root.querySelector('input[name=council]')?.getAttribute('value'));
    (await this.#lead.send(note.form(noteWords.send), { council: recipient, slides: true })).withStatus(200);
    const sent = JSON.stringify((await storedRow(this.#world, 'label.council_note', { council }))['sent']);
    for (const line of this.lines.filter((one) => one.funderKind !== 'council' && !one.request?.isSigned))
      if (['planned', 'asked'].includes(stateOf(line))) assert.ok(!sent.includes(line.funder), line.funder);
    for (const line of this.#ofCouncil) line.evidence.set('toVote', line.total);
  }

  async vote(): Promise<void> {
    await recordResolution(this.#lead, rehearsal, { assembly: council, number: 'D-1' });
    const note = await this.#lead.get(this.#notePath);
    const voted = note.root
      .querySelectorAll('input[name=voted]')
      .map((box) => String(box.getAttribute('value')));
    (await this.#lead.send(note.form(noteWords.settle), { voted })).withStatus(200);
    for (const line of this.#ofCouncil) {
      line.evidence.delete('toVote');
      line.evidence.set('voted', line.total);
    }
  }

  async annulVote(): Promise<void> {
    const page = await this.#lead.get(`${dossier}/deliberations`);
    (await this.#lead.send(page.form(outsideVoteWords.withdraw))).withStatus(200);
    for (const line of this.#ofCouncil) line.evidence.delete('voted');
  }
}
