// Three years of the sample plan, through the team's forms. At each date, every reader is compared with the books below.
import assert from 'node:assert/strict';
import { unzipSync } from 'fflate';
import { valueText } from '#kit/blocks/value.ts';
import { planWords, recordWords } from '#label/candidature/plan/page.messages.ts';
import {
  actionStateNames,
  newsRefusals,
  newsWords,
  projectWords as w,
} from '#label/held/project/messages.ts';
import { outcomeWords } from '#label/held/project/outcome/messages.ts';
import { readOutcome } from '#label/held/project/outcome/queries.ts';
import { projectPath } from '#label/held/project/paths.rules.ts';
import { reviewPath } from '#label/held/review/buttons.component.tsx';
import { reviewWords } from '#label/held/review/messages.ts';
import { editWords } from '#reports/editing/messages.ts';
import { planId } from './followed-plan.ts';
import { type LabelLife, labelId, labelTitle } from './label-life.ts';
import { publishReport } from './report-steps.ts';
import type { Answers } from './seen-form.ts';
import { storedRow } from './stored.ts';
import type { SeenPage, Visitor } from './visitor.ts';
import type { World } from './world.ts';

/** Where the team follows its plan. */
export interface TeamSite {
  readonly world: World;
  readonly slug: string;
  readonly id: string;
  /** What comes before the addresses of its reports. */
  readonly prefix: string;
  /** Moves every clock, and signs the lead in. */
  on(day: string): Promise<Visitor>;
  /** Lets the office read the team's site. */
  share(): Promise<unknown>;
}

const lab = 'Du laboratoire à l’entreprise';
const totem = 'Ouvrir le totem';
const accelerator = 'Accélérateur industriel';
const client = 'Premier client public';
const abroad = 'Champions à l’étranger';
const staff = 'Équipe d’animation';
const council = 'La Métropole';
const partners = 'Entreprises partenaires';
const region = 'La Région';
const state = 'L’État';

/** Thousands of euros, by name. */
type Book = Record<string, number>;

export const spent2027: Book = { [lab]: 110, [totem]: 140, [accelerator]: 150, [staff]: 290 };
export const paid2027: Book = { [council]: 300, [partners]: 170, [region]: 200, [state]: 0, Cotisations: 60 };
const spent2028 = { [lab]: 175, [totem]: 190, [accelerator]: 340, [client]: 20, [abroad]: 200, [staff]: 305 };
const paid2028 = { [council]: 300, [partners]: 350, [region]: 250, Cotisations: 135 };
const spent2029 = { [lab]: 180, [accelerator]: 410, [abroad]: 215, [staff]: 300 };
const paid2029 = { [council]: 300, [partners]: 250, [region]: 250, Cotisations: 90 };

/** One year, as it is known on a date. An empty book is unknown. */
interface Books {
  readonly year: number;
  readonly spent: Book;
  /** An action has not said what it spent. */
  readonly isPartial?: boolean;
  readonly received: Book;
  readonly planned: number;
  readonly due: number;
}

function sum(...books: Book[]): number {
  return books.flatMap(Object.values).reduce((total, thousands) => total + thousands * 100_000, 0);
}

function plain(text: string): string {
  return text.replace(/\s+/g, ' ').trim();
}

function amountText(book: Book, isPartial = false, width?: 'full'): string {
  if (Object.keys(book).length === 0) return 'non connu';
  const precision = isPartial ? 'atLeast' : 'exact';
  return plain(valueText({ precision, amount: sum(book), unit: 'cents' }, 'fr', width));
}

export function zippedText(file: Uint8Array, part: RegExp): string {
  const parts = Object.entries(unzipSync(file)).filter(([name]) => part.test(name));
  const xml = parts.map(([, bytes]) => Buffer.from(bytes).toString()).join(' ');
  return plain(xml.replace(/<[^>]+>/g, ' ')).replaceAll('−', '-');
}

export function hasState(page: SeenPage, title: string, name: keyof typeof actionStateNames): void {
  page.row(w.actions, title).cell(newsWords.state).is(actionStateNames[name]);
}

export function pageAgrees(
  page: SeenPage,
  { spent, received, isPartial }: Pick<Books, 'spent' | 'received' | 'isPartial'>,
): void {
  const figures = page.root.querySelectorAll('.key-figures strong').map((one) => plain(one.text));
  assert.deepEqual(figures.slice(1, 3), [amountText(spent, isPartial), amountText(received)]);
}

/** The report's chapter and the talk have the same totals: what is planned today, then the outcome. */
function reviewAgrees(text: string, { spent, received, isPartial, planned, due }: Books): void {
  const totals = [
    `${amountText({ planned }, false, 'full')} ${amountText(spent, isPartial, 'full')}`,
    `${amountText({ due }, false, 'full')} ${amountText(received, false, 'full')}`,
  ];
  for (const total of totals) assert.match(text, new RegExp(`Total ([\\d ]+ € )?${total}`));
}

function chapterText(report: SeenPage): string {
  return plain(report.root.querySelector('#plan')?.innerHTML.replace(/<[^>]+>/g, ' ') ?? '');
}

class Play {
  readonly life: LabelLife;
  readonly site: TeamSite;
  readonly home: string;
  readonly drafts = new Map<number, string>();
  lead: Visitor;
  filed: unknown;

  constructor(life: LabelLife, site: TeamSite, lead: Visitor) {
    this.life = life;
    this.site = site;
    this.home = projectPath(site.slug);
    this.lead = lead;
  }

  async on(day: string): Promise<void> {
    this.lead = await this.site.on(day);
  }

  about(name: string, answers: Record<string, string>): Answers {
    const id = planId(name, this.site.id);
    return Object.fromEntries(Object.entries(answers).map(([field, one]) => [`${field}-${id}`, one]));
  }

  typed(field: string, book: Book): Answers {
    return Object.assign(
      {},
      ...Object.entries(book).map(([name, one]) => this.about(name, { [field]: `${one}000` })),
    );
  }

  async open(link: Parameters<Visitor['follow']>[1], query = ''): Promise<SeenPage> {
    return this.lead.follow(await this.lead.get(this.home + query), link);
  }

  async takeStock(answers: Answers, query = ''): Promise<SeenPage> {
    return this.lead.send((await this.open(w.takeStock, query)).form(w.save), answers);
  }

  async correct(text: string, answers: Answers): Promise<SeenPage> {
    const history = await this.open(w.history);
    const line = history.root.querySelectorAll('.card-rows li').find((one) => one.text.includes(text));
    const form = await this.lead.get(line?.querySelector('a')?.getAttribute('href') ?? '');
    return this.lead.send(form.form(w.save), answers);
  }

  /** The preview of the year's report, which is begun if there is none. */
  async draft(year: number): Promise<SeenPage> {
    const reports = `${this.site.prefix}/territoire/rapports`;
    if (!this.drafts.has(year)) {
      const form = (await this.lead.get(`${reports}/nouveau`)).form(editWords.save);
      this.drafts.set(year, (await this.lead.send(form, { year: String(year) })).path);
    }
    const form = (await this.lead.get(`${reports}/${year}/modifier`)).form(editWords.save);
    return this.lead.send(form, this.site.id === labelId ? {} : { external: true });
  }

  async readFiled(): Promise<unknown> {
    const version = await this.open(w.filedVersion);
    // The page also lists later corrections, which have no amount.
    const tables = version.root
      .querySelectorAll('main table')
      .map((one) => one.text)
      .filter((text) => text.includes('€'));
    assert.match(tables.join(), new RegExp(client));
    return [await storedRow(this.site.world, 'label.deposit'), tables];
  }

  /** The team's page, the report, the talk and the filed version. */
  async teamAgrees(books: Books): Promise<string[]> {
    const page = await this.lead.get(`${this.home}?annee=${books.year}`);
    pageAgrees(page, books);
    const pptx = await this.lead.download(reviewPath(this.site.slug, books.year, 'pptx'));
    const reviews = [chapterText(await this.draft(books.year)), zippedText(pptx, /slides\/slide\d/)];
    for (const text of reviews) reviewAgrees(text, books);
    assert.deepEqual(await this.readFiled(), this.filed);
    return reviews;
  }

  /** Those, and the office. `earlier` are the years before. */
  async allAgree(books: Books, onCourse: number, actions: number, earlier: Books[]): Promise<void> {
    const { spent, received, isPartial, planned, due } = books;
    for (const text of await this.teamAgrees(books))
      assert.ok(text.includes(reviewWords.onCourse.fr(onCourse, actions).replace(/\s/g, ' ')), text);
    const figure = (await this.lead.get(this.home)).root.querySelector('.key-figures li');
    assert.match(plain(figure?.text ?? ''), new RegExp(`${onCourse} sur ${actions}$`));

    await this.site.share();
    const row = (await (await this.life.as('office')).get('/labels/echeances')).row(
      outcomeWords.all,
      labelTitle,
    );
    row.cell(outcomeWords.onCourse).is(`${onCourse} / ${actions}`);
    row.cell(outcomeWords.spent).shows(`${amountText(spent, isPartial)} / ${amountText({ planned })}`);
    row.cell(outcomeWords.received).shows(`${amountText(received)} / ${amountText({ due })}`);
    const { whole } = (await readOutcome(this.life.world.ctx, labelId, this.life.today)) ?? assert.fail();
    const years = [...earlier, books];
    assert.deepEqual(
      [whole.spent.amount, whole.received.amount],
      [sum(...years.map((one) => one.spent)), sum(...years.map((one) => one.received))],
    );
  }
}

async function firstYear(play: Play): Promise<void> {
  hasState(await play.lead.get(play.home), lab, 'silent');
  const page = await play.takeStock({
    ...play.typed('spent', spent2027),
    ...play.typed('received', paid2027),
    ...play.about(lab, { state: 'underWay', text: 'Deuxième promotion en mars.' }),
    ...play.about(totem, { state: 'underWay', end: '10/2028', text: 'Travaux décalés.' }),
    ...play.about(`${lab}/créations par an`, { result: '7' }),
    ...play.about('null/start-up', { result: '94' }),
  });
  page.shows('82 → 94').row(w.actions, lab).shows('7 sur 12', 'Deuxième promotion en mars.');
  hasState(page, lab, 'underWay');
  hasState(page, totem, 'late');
  hasState(page, client, 'silent');
  hasState(page, abroad, 'upcoming');
  assert.equal(page.root.querySelectorAll('.project-delay').length, 1);
  page.row(w.funders, state).shows(w.awaited, w.overdue.fr('100 k€'));
  page.row(w.funders, region).shows(w.paid);
}

async function changePlan(play: Play): Promise<void> {
  const { lead } = play;
  const refused = await lead.send((await play.open(state)).form(recordWords.remove));
  assert.deepEqual(Object.keys(refused.refusals()), ['why']);
  await lead.send(refused.form(recordWords.remove), { why: 'Crédits annulés.' });
  const building = await play.open(totem);
  const plan = await lead.send(building.form(planWords.save), { end: '10/2028', reason: 'Amiante.' });
  const added = await lead.follow(plan, planWords.addAction);
  const school = {
    title: 'École du code',
    start: '01/2029',
    end: '12/2029',
    2029: '50000',
    reason: 'Demande.',
  };
  await lead.send(added.form(planWords.save), school);
}

async function secondYear(play: Play): Promise<void> {
  hasState(await play.lead.get(play.home), totem, 'late');
  const refused = await play.takeStock({
    ...play.typed('spent', spent2028),
    ...play.typed('received', paid2028),
    ...play.about(totem, { state: 'done' }),
    ...play.about(client, { state: 'dropped' }),
  });
  assert.deepEqual(Object.values(refused.refusals(newsRefusals)), ['DROPPED_WITHOUT_REASON']);
  const unsaid = await play.lead.send(refused.form(w.save), play.about(client, { text: 'Aucun acheteur.' }));
  unsaid.row(w.funders, state).cell(w.received).is('non connu');
  const page = await play.takeStock(play.typed('received', { [state]: 0 }));
  hasState(page, client, 'dropped');
  hasState(page, totem, 'done');
  page.row(w.actions, totem).cell(w.dates).shows('déposé');
  page.row(w.actions, 'École du code').shows(w.added);
  page.row(w.funders, state).shows(w.withdrew, 'déposé : 200 k€');
  page.row(w.funders, partners).shows(w.partlyPaid);
}

/** Answers the books of 2027 as they now stand. Its published report keeps the first ones until it is corrected. */
async function correctFirstYear(play: Play, first: Books): Promise<Books> {
  await play.correct('Deuxième promotion', play.typed('spent', { [lab]: 115 }));
  (await play.correct('Amiante', { content: 'Désamiantage.' })).shows('Désamiantage.', 'Crédits annulés.');
  await play.takeStock(play.typed('spent', { [client]: 45 }), '?annee=2027');
  const corrected = { ...first, spent: { ...spent2027, [lab]: 115, [client]: 45 }, isPartial: false };
  await play.teamAgrees(corrected);
  const published = async (query = ''): Promise<string> =>
    chapterText(await play.site.world.visitor().get(`${play.site.prefix}/rapports-annuels/2027${query}`));
  reviewAgrees(await published(), first);
  await publishReport(play.lead, await play.draft(2027), 'Une facture manquait');
  reviewAgrees(await published(), corrected);
  reviewAgrees(await published('?edition=1'), first);
  await play.correct('Aucun acheteur', { isWithdrawn: true });
  hasState(await play.lead.get(play.home), client, 'late');
  await play.correct('Aucun acheteur', { isWithdrawn: false });
  return corrected;
}

/** A late building, a funder who withdraws, a dropped and an added action, and a correction after a report. It ends on 15 January 2030. */
export async function playThreeYears(life: LabelLife, site: TeamSite): Promise<void> {
  const play = new Play(life, site, await site.on('2028-01-10'));
  play.filed = await play.readFiled();
  await firstYear(play);
  const first = { year: 2027, spent: spent2027, isPartial: true, received: paid2027, planned: 830, due: 830 };
  await play.allAgree(first, 2, 5, []);
  await publishReport(play.lead, await play.draft(2027));

  await play.on('2028-05-02');
  await changePlan(play);
  await play.allAgree({ year: 2028, spent: {}, received: {}, planned: 1260, due: 1260 }, 3, 6, [first]);

  await play.on('2028-12-20');
  await secondYear(play);
  const second = {
    year: 2028,
    spent: spent2028,
    received: paid2028,
    planned: 1260 - 120 + 20,
    due: 1260 - 200,
  };
  await play.allAgree(second, 4, 5, [first]);

  await play.on('2030-01-15');
  await play.takeStock({ ...play.typed('spent', spent2029), ...play.typed('received', paid2029) });
  const corrected = await correctFirstYear(play, first);
  const third = {
    year: 2029,
    spent: spent2029,
    isPartial: true,
    received: paid2029,
    planned: 1210 - 120 + 50,
    due: 1090 - 200,
  };
  await play.allAgree(third, 1, 5, [corrected, second]);
}
