// One label on an instance without the example: how it starts, what the public reads of it, and who can take it further.
import assert from 'node:assert/strict';
import { exampleId } from '#kit/base/ids.ts';
import { addDays } from '#kit/dates/calendar.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { settleDeadlines } from '#label/held/deadlines/actions.ts';
import { labelsWords } from '#label/held/network/messages.ts';
import { issueCredentials } from '#proof/credentials/actions.ts';
import { publishLabelCall } from './label-call-steps.ts';
import { stepOn } from './life-steps.ts';
import { addTerritory, sqlOn } from './other-file.ts';
import type { Answers } from './seen-form.ts';
import type { SeenPage, Visitor } from './visitor.ts';
import { findWayForward, takeWay, type WayForward } from './ways-forward.ts';
import type { World } from './world.ts';

export const labelPage = '/candidatures/essai';
export const labelTitle = 'Label essai';
export const labelId = exampleId('candidature/essai');

const mandates = { lead: 'essai-lead', office: 'programme-office', authority: 'deciding-authority' };
export type Person = keyof typeof mandates;

/** A form that somebody must reach by links from their workspace. */
export interface Move {
  readonly who: Person;
  readonly path: RegExp;
  /** A hidden field or a button's value, where several forms share the address. */
  readonly fields?: Readonly<Record<string, string>>;
  readonly answers?: Answers;
}

export class LabelLife {
  readonly world: World;
  #visitors = new Map<Person, Visitor>();

  constructor(world: World) {
    this.world = world;
  }

  /** Labelled on 23 November 2026 for a year, then three once confirmed. Its call closes at the end of 2026 unless it is permanent. */
  static async start(world: World, { permanent = false, parameters = {} } = {}): Promise<LabelLife> {
    const life = new LabelLife(world);
    const dates = permanent ? {} : { kind: 'dated', closes: '2026-12-31' };
    const office = await life.as('office');
    await publishLabelCall(office, 1, { validityYears: 1, ...parameters }, { ...dates, pieces: [] });
    await addTerritory(world, 'essai');
    await sqlOn(
      world,
      `insert into label.candidature (id, slug, edition_id, organisation_id, carrier, title_fr, title_en,
         about_fr, about_en, standing, state, version, added_at)
       select $1, 'essai', id, $2, 'Porteur (fictif)', $3, $3, '', '', 'real', 'advised', 0, now()
       from label.edition where slug = 'label-2027'`,
      [labelId, exampleId('organisation/essai'), labelTitle],
    );
    // A renewal request starts from these, so it can be submitted at once.
    await sqlOn(
      world,
      `insert into label.answer (candidature_id, question, text, readiness, version, edited_by, edited_at)
       select $1, key #>> '{}', 'Une réponse.', 'ready', 1, $1, now()
       from label.edition, jsonb_path_query(content, '$.criteria[*].questions[*].key') as key where slug = 'label-2027'`,
      [labelId],
    );
    await sqlOn(
      world,
      `insert into label.figure_choice (candidature_id, indicator, blank_reason, version, edited_by, edited_at)
       select $1, key #>> '{}', 'Non mesuré.', 1, $1, now()
       from label.edition, jsonb_path_query(content, '$.indicators[*].key') as key where slug = 'label-2027'`,
      [labelId],
    );
    await stepOn(world, 'essai', 'labelled');
    return life;
  }

  get today(): string {
    return civilDay(this.world.ctx.now());
  }

  async as(who: Person): Promise<Visitor> {
    const visitor = this.#visitors.get(who) ?? (await this.world.enter(`mandate/${mandates[who]}`));
    this.#visitors.set(who, visitor);
    return visitor;
  }

  /** Moves the clock, and runs what a server runs every minute. */
  async on(day: string): Promise<void> {
    this.world.at(`${day}T09:00:00Z`);
    this.#visitors.clear();
    await settleDeadlines(this.world.ctx, 'http://localhost:3000');
  }

  wait(days: number): Promise<void> {
    return this.on(addDays(this.today, days));
  }

  /** Fails unless the form is reached by links. */
  async find({ who, path, fields = {} }: Move): Promise<WayForward> {
    const follows = (address: string): boolean =>
      /\/essai[^/?]*(\/(audit|label|projet|suspension|decision|renouvellement|depot|engagements|dossier(\/(engagements|observations|verification))?))?$/.test(
        address,
      );
    const way = await findWayForward(
      await this.as(who),
      { follows, depth: 3 },
      (one) =>
        path.test(one.path) &&
        Object.entries(fields).every(([name, value]) => one.form.fields[name] === value),
    );
    assert.ok(way, `on ${this.today}, no link leads the ${who} to ${path} ${JSON.stringify(fields)}`);
    return way;
  }

  async take(move: Move, found?: WayForward): Promise<SeenPage> {
    const way = found ?? (await this.find(move));
    const page = await takeWay(await this.as(move.who), way, move.answers);
    assert.equal(page.status, 200, `${way.path}: ${page.root.querySelector('main')?.text.slice(0, 900)}`);
    return page;
  }

  /** Whether each public view says that the label is held today, suspended, or neither. */
  async publicViews(): Promise<Record<string, string>> {
    await issueCredentials(this.world.ctx, 'http://localhost:3000');
    const visitor = this.world.visitor();
    const json = async (path: string) => JSON.parse(await (await visitor.raw(path)).text());
    const open = async (path: string): Promise<SeenPage> => {
      const page = await visitor.get(path);
      assert.equal(page.status, 200, path);
      return page;
    };
    const own = (one: { slug: string }): boolean => one.slug === 'essai';
    const ofKind = (kind: string): string => (kind === 'held' || kind === 'suspended' ? kind : 'none');
    const inTable = (page: SeenPage): string => {
      const row = page.root.querySelectorAll('main tr').find((one) => one.querySelector('.badge'));
      const badge = row?.querySelector('.badge')?.text;
      return (['held', 'suspended'] as const).find((kind) => labelsWords[kind].fr === badge) ?? 'none';
    };
    const ofBadge = (page: SeenPage, within: string): string => {
      const badge = page.root.querySelector(`${within} .badge`)?.text ?? '';
      assert.notEqual(badge, '', page.path);
      return /expiré|retiré/.test(badge) ? 'none' : /^Suspendu/.test(badge) ? 'suspended' : 'held';
    };
    const credential = await (await visitor.raw('/en/attestations/label_essai/badge.svg')).text();
    return {
      json: ofKind((await json('/labels.json')).labels.find(own).standing.kind),
      api: ofKind((await json('/api/v1/applications')).items.find(own).label.kind),
      list: inTable(await open('/labels')),
      map: inTable(await open('/labels/reseau')),
      applications: ofBadge(await open('/candidatures'), `.card:has(a[href="${labelPage}"])`),
      page: ofBadge(await open(labelPage), 'main'),
      credential: /Valid credential/.test(credential)
        ? 'held'
        : /uspended/.test(credential)
          ? 'suspended'
          : 'none',
    };
  }

  /** The answer of every public view. Fails if they differ. */
  async publicState(): Promise<string> {
    const views = await this.publicViews();
    const [state = '', ...others] = new Set(Object.values(views));
    assert.deepEqual(others, [], `on ${this.today}: ${JSON.stringify(views)}`);
    return state;
  }
}

const decision = (outcome: string, side: string): Move => ({
  who: 'office',
  path: /\/projet$/,
  fields: { act: 'hand-on' },
  answers: { outcome, 'side-C1': side, 'reason-C1': 'Au vu du bilan.' },
});

export const moves = {
  addCommitment: {
    who: 'lead',
    path: /essai\/dossier\/engagements$/,
    answers: { wording: 'Ouvrir un lieu', owner: 'Métropole', kind: 'cash' },
  },
  publishCommitments: { who: 'lead', path: /essai\/engagements$/ },
  openAudit: { who: 'office', path: /\/audit$/ },
  report: { who: 'office', path: /\/rapport$/, answers: { report: 'Rapport.' } },
  replyToReport: { who: 'lead', path: /\/observations$/, answers: { reply: 'Merci.' } },
  draftConfirmation: decision('confirmed', 'for'),
  draftWithdrawal: decision('not_confirmed', 'against'),
  notify: { who: 'authority', path: /\/intention$/ },
  replyToNotice: { who: 'lead', path: /\/decision\/reponse$/, answers: { reply: 'Nous contestons.' } },
  sign: { who: 'authority', path: /\/reponse$/, fields: { answer: 'approved' } },
  lift: { who: 'authority', path: /\/suspension$/, answers: { reasons: 'Rien à reprocher.' } },
  openRenewal: { who: 'office', path: /\/label$/, fields: { act: 'put_back_in_play' } },
  askRenewal: { who: 'lead', path: /\/renouvellement$/ },
  submitRenewal: { who: 'lead', path: /essai-.*\/depot$/, answers: { attests: true } },
  renew: { who: 'authority', path: /\/label$/, fields: { act: 'renewed' } },
} satisfies Record<string, Move>;

export function findingOn(commitment: string): Move {
  return { who: 'office', path: /\/constats$/, answers: { commitment, said: 'En cours.', evidence: 'none' } };
}
