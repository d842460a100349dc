// To add a writer, add a move: it sends a form, and tells the model what was meant.

import assert from 'node:assert/strict';
import { ownFigureWords } from '#register/for-companies/own-page/figures.messages.ts';
import { ownPageWords } from '#register/for-companies/own-page/messages.ts';
import { editWords } from '#reports/editing/messages.ts';
import { saveForm } from '../../harness/actor-steps.ts';
import { apiAs } from '../../harness/api-client.ts';
import { followSignInLink, inviteCompany } from '../../harness/company-steps.ts';
import { addFact, importFacts } from '../../harness/fact-steps.ts';
import { decide, openItem, undo as undoDecision } from '../../harness/inbox-steps.ts';
import { mergeProfiles, separateProfile } from '../../harness/merge-steps.ts';
import {
  acceptAnswer,
  chooseOwnFigures,
  chooseSelectedFigures,
  lastChange,
  ownFigures,
  ownPage,
  privateSource,
  proposeFigure,
  type SurveyedCompany,
  saveOwnNeeds,
  saveSelectedNeeds,
  sendAnswer,
} from '../../harness/publishing-steps.ts';
import { draftReport, publishReport } from '../../harness/report-steps.ts';
import { storedRow } from '../../harness/stored.ts';
import { rowsOf, save } from '../../harness/table-steps.ts';
import type { Visitor } from '../../harness/visitor.ts';
import { type Marker, type Model, type Profile, type Side, surveyYear } from './model.ts';

export interface Life {
  readonly model: Model;
  readonly companies: Record<Profile, SurveyedCompany>;
  /** Those who must read nothing private, and what each is. */
  readonly strangers: Map<Visitor, string>;
  /** Who could be mailed at the last mailing. */
  mailed: string;
  hasReport: boolean;
  /** Of the last edit. It holds while nothing has replaced the edit's value. */
  undo: { readonly holds: () => boolean; readonly play: () => Promise<void> } | null;
}

export interface Turn {
  readonly life: Life;
  readonly model: Model;
  readonly profile: Profile;
  readonly company: SurveyedCompany;
  pick<Choice>(...choices: Choice[]): Choice;
}

export interface Move {
  /** 1 by default. */
  readonly weight?: number;
  isOffered?(turn: Turn): boolean;
  play(turn: Turn): Promise<void>;
}

const needKinds = { a: 'investors', b: 'hiring' } as const;
const areApart = ({ model }: Turn): boolean => !model.isMerged;
/** The team can send neither an invitation nor a survey to somebody who unsubscribed. */
const takesMail = ({ model, company }: Turn): boolean => model.mayBeMailed.get(company.email) === true;
const hasProposal = (turn: Turn): boolean => areApart(turn) && turn.model.proposed.has(turn.profile);

function needAnswers({ profile, text }: Marker, audience: string): Record<string, string> {
  const kind = needKinds[profile];
  return { [kind]: 'yes', [`${kind}Note`]: text, [`${kind}Audience`]: audience };
}

function chooseFigures(side: Side): Move {
  return {
    weight: side === 'company' ? 3 : 2,
    play: async ({ model, profile, company, pick }) => {
      const group = pick('accounts', 'accounts', 'headcount', 'funding');
      const state = pick('public', 'confidential');
      await (side === 'company' ? chooseOwnFigures : chooseSelectedFigures)(company, group, state);
      model.chooseGroup(profile, group, side, state === 'public');
    },
  };
}

function chooseNeedAudience(side: Side): Move {
  return {
    weight: 2,
    play: async ({ life, model, profile, company }) => {
      const [need = assert.fail('no need')] = model.current(profile, 'need');
      const before = model.sideOf(need);
      const audience = before === null ? 'team' : 'public';
      if (side === 'company') await saveOwnNeeds(company, needAnswers(need, audience));
      else await saveSelectedNeeds(company, { kinds: [needKinds[profile]], audience });
      model.choose(need, side, audience === 'public');
      const after = model.sideOf(need);
      if (after === before) return;
      const edit = model.edited(need, side);
      const undo = await lastChange(company);
      life.undo = {
        holds: () => need.stands,
        play: async () => {
          await undo();
          if (model.sideOf(need) === 'company') return;
          model.set(need, before);
          edit.counts = () => false;
        },
      };
    },
  };
}

export const moves = {
  'the company hides or publishes figures': chooseFigures('company'),
  'the team hides or publishes a selection’s figures': chooseFigures('team'),
  'the company changes who sees its need': chooseNeedAudience('company'),
  'the team changes who sees a selection’s needs': chooseNeedAudience('team'),
  'the company writes a need': {
    play: async ({ model, profile, company, pick }) => {
      const need = model.newMarker('need', profile);
      const audience = pick('team', 'public');
      await saveOwnNeeds(company, needAnswers(need, audience));
      model.replace(need, audience === 'team' ? 'company' : null);
      model.edited(need, 'company');
    },
  },
  'the company writes its pitch': {
    play: async ({ model, profile, company }) => {
      const pitch = model.newMarker('pitch', profile);
      const form = (await company.manager.get(ownPage)).form(ownPageWords.save);
      await company.manager.send(form, { summary_fr: pitch.text });
      for (const group of ['accounts', 'headcount', 'funding'] as const)
        if (form.fields[group] === 'confidential') model.chooseGroup(profile, group, 'company', false);
      model.replace(pitch, null);
      model.edited(pitch, 'company');
    },
  },
  'the company proposes a figure': {
    weight: 6,
    isOffered: (turn) => areApart(turn) && !turn.model.proposed.has(turn.profile),
    play: async ({ model, profile, company, pick }) => {
      const kind = pick('round', 'round', 'headcount', 'turnover');
      const figure = model.newMarker(
        kind,
        profile,
        kind === 'round' ? company.world.ctx.now().getFullYear() : surveyYear,
      );
      const isSecret = pick('public', 'public', 'confidential') === 'confidential';
      const answers = {
        date: String(figure.year),
        value: figure.text,
        confidential: isSecret ? 'yes' : 'no',
      };
      const sent = await proposeFigure(company, kind, {
        ...answers,
        ...(kind === 'round' && { separate: true }),
      });
      assert.equal(sent.status, 200);
      model.proposed.set(profile, { figure, isSecret });
      // It does not lift a request for confidentiality, any more than the team's entry does.
      model.edited(figure, 'team', () => figure.stands);
    },
  },
  'the company cancels its proposal': {
    isOffered: hasProposal,
    play: async ({ model, profile, company: { manager } }) => {
      await manager.send((await manager.get(ownFigures)).form(ownFigureWords.cancel));
      model.proposed.delete(profile);
    },
  },
  'the team accepts the proposal': {
    weight: 8,
    isOffered: hasProposal,
    play: async ({ model, profile, company: { team, name }, pick }) => {
      const { figure, isSecret } = model.proposed.get(profile) ?? assert.fail('no proposal');
      const decided = await decide(team, await openItem(team, 'chiffres', `q=${name}`), 'accept');
      model.add(
        figure,
        isSecret || model.keeps(profile, figure) ? 'company' : model.hiderOfSubject(profile, figure),
      );
      if (pick('kept', 'kept', 'undone') === 'kept') model.proposed.delete(profile);
      else {
        await undoDecision(team, decided);
        figure.stands = false;
      }
    },
  },
  'the team enters a fact': {
    weight: 2,
    play: async ({ model, profile, company, pick }) => {
      const figure = model.newMarker(pick('turnover', 'turnover', 'valuation'), profile);
      const remark = pick('public', 'confidential') === 'public' ? null : model.newMarker('remark', profile);
      const secret = remark && { confidential: 'yes', note: remark.text, ...privateSource(remark.text) };
      await addFact(company.team, company.slug, figure.kind, {
        date: String(figure.year),
        value: figure.text,
        ...secret,
      });
      model.add(figure, remark && 'team');
      model.edited(figure, 'team', () => figure.stands);
    },
  },
  'a program adds a headcount': {
    play: async ({ model, profile, company }) => {
      const figure = model.newMarker('headcount', profile);
      const api = await apiAs(company.world, 'territory-lead');
      const fact = {
        actorId: company.id,
        type: 'headcount',
        date: String(figure.year),
        number: Number(figure.text),
      };
      const { status, body } = await api.send('POST', '/facts', fact);
      assert.equal(status, 201, JSON.stringify(body));
      model.add(figure, null);
      model.edited(figure, 'team', () => figure.stands);
    },
  },
  'the team imports a figure': {
    play: async ({ model, profile, company, pick }) => {
      const figure = model.newMarker(pick('turnover', 'headcount'), profile, surveyYear - 1);
      const isSecret = pick('public', 'public', 'confidential') === 'confidential';
      const file = `Company;${figure.kind} ${figure.year}\n${company.name};${figure.text}\n`;
      await importFacts(company.team, file, { confidential: isSecret ? 'yes' : '' });
      model.add(figure, isSecret ? 'team' : null);
    },
  },
  'the team edits a cell': {
    weight: 2,
    isOffered: ({ model, profile }) => model.current(profile, 'headcount').length > 0,
    play: async ({ life, model, profile, company }) => {
      const figure = model.newMarker('headcount', profile);
      const column = `headcount_${surveyYear}`;
      const rows = await rowsOf(company.team, `colonne=${column}`);
      await save(company.team, [rows.find((row) => row.id === company.id), { [column]: figure.text }]);
      const replaced = model.replace(figure, null);
      const edit = model.edited(figure, 'team');
      const undo = await lastChange(company);
      life.undo = {
        holds: () => model.current(profile, 'headcount').every((one) => one === figure),
        play: async () => {
          await undo();
          figure.stands = false;
          const sides = replaced.map((one) => model.sideOf(one) ?? model.hiderOfSubject(profile, one));
          for (const [rank, one] of replaced.entries()) model.set(one, sides[rank]);
          edit.counts = () => false;
        },
      };
    },
  },
  'the team undoes the last edit': {
    weight: 3,
    isOffered: ({ life }) => life.undo?.holds() ?? false,
    play: async ({ life }) => {
      await life.undo?.play();
      life.undo = null;
    },
  },
  'the company answers the survey': {
    weight: 8,
    isOffered: (turn) => areApart(turn) && takesMail(turn) && !turn.model.waiting.has(turn.profile),
    play: async ({ model, profile, company, pick }) => {
      const markers = (['turnover', 'headcount', 'need', 'pitch'] as const).map((kind) =>
        model.newMarker(kind, profile),
      );
      const [turnover, headcount, need, pitch] = markers;
      const ticked = pick<string[]>([], ['turnover'], ['turnover', 'headcount']);
      const audience = pick('public', 'public', 'team');
      await sendAnswer(company, {
        turnover: turnover.text,
        headcount: headcount.text,
        summary_fr: pitch.text,
        confidential: ticked,
        ...needAnswers(need, audience),
      });
      const kept = markers.filter((one) => model.keepsGroup(one) || (one === need && audience === 'team'));
      const confidential = [...ticked, ...kept.map((one) => one.kind)];
      model.waiting.set(profile, { markers, confidential, edits: model.edits.length, published: new Set() });
    },
  },
  'the team accepts the answer': {
    weight: 5,
    isOffered: (turn) => areApart(turn) && turn.model.waiting.has(turn.profile),
    play: async ({ model, profile, company }) => {
      await acceptAnswer(company);
      model.accept(profile, model.waiting.get(profile) ?? assert.fail('no answer'));
    },
  },
  'the team merges b into a': {
    weight: 2,
    isOffered: areApart,
    play: async ({ life, model }) => {
      const { a, b } = life.companies;
      await mergeProfiles(a.team, [a.slug, b.slug], a.name);
      model.merge();
      life.undo = null;
    },
  },
  'the team separates b from a': {
    weight: 7,
    isOffered: ({ model }) => model.isMerged,
    play: async ({ life, model, company }) => {
      assert.equal((await separateProfile(company.team, life.companies.b.slug)).status, 200);
      model.separate();
      life.undo = null;
    },
  },
  'the team corrects the manager’s address': {
    isOffered: (turn) => areApart(turn) && takesMail(turn),
    play: async ({ life, model, profile, company }) => {
      const { world, team, slug, name } = company;
      const { id } = await storedRow(world, 'register.contact', { email: company.email });
      const email = model.replaceAddress(company.email);
      await saveForm(team, `/acteurs/${slug}/contacts/${id}`, { email });
      await inviteCompany(world, team, name);
      life.strangers.set(company.manager, 'a former address');
      life.companies[profile] = {
        ...company,
        email,
        manager: (await followSignInLink(world, email)).visitor,
      };
    },
  },
  'the team publishes a report': {
    play: async ({ life, company: { team } }) => {
      const preview = life.hasReport
        ? await team.submit(await team.get(`/territoire/rapports/${surveyYear}/modifier`), editWords.save.fr)
        : await draftReport(team, surveyYear);
      await publishReport(team, preview, life.hasReport ? 'Mise à jour' : '');
      life.hasReport = true;
    },
  },
} satisfies Record<string, Move>;

export type MoveName = keyof typeof moves;

/** Each as many times as its weight. */
export function offeredMoves(turn: Turn, among: Record<string, Move>): string[] {
  return Object.entries(among).flatMap(([name, { weight = 1, isOffered }]) =>
    isOffered?.(turn) === false ? [] : Array<string>(weight).fill(name),
  );
}
