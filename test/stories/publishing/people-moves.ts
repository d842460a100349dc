// Moves about who acts for a company, what they agreed to, and who may be mailed.
import assert from 'node:assert/strict';
import { signUpWords } from '#intake/parts.tsx';
import { sha256 } from '#kit/base/ids.ts';
import { editorWords } from '#kit/questionnaire/editor/messages.ts';
import { applicationWords } from '#outreach/applications/messages.ts';
import { winnerWords } from '#outreach/winners/messages.ts';
import { ownPageWords } from '#register/for-companies/own-page/messages.ts';
import { saveForm } from '../../harness/actor-steps.ts';
import { apiAs } from '../../harness/api-client.ts';
import { eraseAddress } from '../../harness/community-steps.ts';
import { followSignInLink, signInAs } from '../../harness/company-steps.ts';
import { decideAll } from '../../harness/inbox-steps.ts';
import {
  changeOwnAddress,
  editContact,
  listOnRequest,
  mergeAsProposed,
  unsubscribeAddress,
} from '../../harness/person-steps.ts';
import { draftCall, siretOf } from '../../harness/place-steps.ts';
import { ownPage, type SurveyedCompany } from '../../harness/publishing-steps.ts';
import { storedRows } from '../../harness/stored.ts';
import { filled } from '../../harness/wording.ts';
import { type Marker, surveyYear } from './model.ts';
import type { Move, Turn } from './moves.ts';

const areApart = ({ model }: Turn): boolean => !model.isMerged;
const colleagueOf = ({ model, profile }: Turn): string =>
  model.colleagues.get(profile) ?? assert.fail('no colleague');
const hasColleague = (turn: Turn): boolean => areApart(turn) && turn.model.colleagues.has(turn.profile);

/** Shares no word with any other, so that the team is not asked whether it is the same person. */
function unrelatedName(email: string): string {
  return `P${sha256(email).slice(0, 8)} R${sha256(email).slice(-8)}`;
}

async function applyWithTurnover(
  { team, manager, name }: SurveyedCompany,
  { year, text }: Marker,
): Promise<void> {
  const { path } = await draftCall(team, '/places', { titleFr: `Appel ${year}`, places: '2', prize: 'list' });
  const question = { labelFr: 'Ventes', companyField: 'turnover', type: 'amount', companyYear: String(year) };
  await team.send((await team.get(`${path}/questionnaire?ajout=question`)).form(editorWords.save), question);
  await team.send((await team.get(path)).form(winnerWords.publishCall));
  let page = await manager.get(`${path}/inscription`);
  if (!page.root.querySelector('[name=reply2]'))
    page = await manager.send(page.form(filled(signUpWords.applyFor, name)));
  const answers = { siret: siretOf(name.length), reply1: 'Exporter', reply2: text };
  assert.equal((await manager.send(page.form(applicationWords.submit), answers)).status, 200);
}

export const peopleMoves: Record<string, Move> = {
  'an outsider’s request is accepted in a selection, and merged as proposed': {
    isOffered: (turn) => areApart(turn) && !turn.model.mayBeMailed.has(`outsider@${turn.profile}.invalid`),
    play: async ({ life, model, profile, company: { world, team, slug, name }, pick }) => {
      const email = `outsider@${profile}.invalid`;
      const answers = pick('as proposed', 'invited') === 'invited' ? { invitesAuthor: true } : {};
      const added = await listOnRequest(world, team, { name: `${name} Technologies`, email }, answers);
      if ((await storedRows(world, 'people.person', { email })).length > 0)
        life.strangers.set((await followSignInLink(world, email)).visitor, 'an outsider');
      await mergeAsProposed(team, [slug, added], name);
      model.mayBeMailed.set(email, false);
      life.undo = null;
    },
  },
  'the company hides its headcount, and leaves the rest as proposed': {
    weight: 2,
    play: async ({ model, profile, company: { manager } }) => {
      const form = (await manager.get(ownPage)).form(ownPageWords.save);
      await manager.send(form, { headcount: 'confidential' });
      for (const group of ['accounts', 'headcount', 'funding'] as const)
        if (group === 'headcount' || form.fields[group] === 'confidential')
          model.chooseGroup(profile, group, 'company', false);
    },
  },
  'the company gives a turnover in an application, and the team accepts it': {
    isOffered: (turn) => areApart(turn) && !turn.model.proposed.has(turn.profile),
    play: async ({ model, profile, company }) => {
      const year = Math.min(surveyYear - 1, ...[...model.markers].map((one) => one.year)) - 1;
      const figure = model.newMarker('turnover', profile, year);
      await applyWithTurnover(company, figure);
      await decideAll(company.team, `origine=chiffres&q=${company.name}`, 'accept');
      model.add(figure, model.publishesAccounts.has(profile) ? null : 'company');
    },
  },
  'the team adds a colleague': {
    weight: 3,
    isOffered: (turn) => areApart(turn) && !hasColleague(turn),
    play: async ({ model, profile, company: { team, slug } }) => {
      const email = model.newAddress(true);
      await saveForm(team, `/acteurs/${slug}/contacts/nouveau`, {
        name: `Maud ${email.split('@')[0]}`,
        email,
      });
      model.colleagues.set(profile, email);
    },
  },
  'somebody unsubscribes': {
    weight: 2,
    play: async ({ model, profile, company, pick }) => {
      const email = pick(company.email, model.colleagues.get(profile) ?? company.email);
      if (model.mayBeMailed.get(email)) await unsubscribeAddress(company.world, email);
      model.mayBeMailed.set(email, false);
    },
  },
  'the team changes the colleague’s address': {
    weight: 2,
    isOffered: hasColleague,
    play: async (turn) => {
      const { model, profile, company, pick } = turn;
      const former = colleagueOf(turn);
      const isSuccessor = pick('same person', 'same person', 'successor') === 'successor';
      const email = model.replaceAddress(former, isSuccessor);
      await editContact(company.world, company.team, former, {
        email,
        ...(isSuccessor && { name: unrelatedName(email) }),
      });
      model.colleagues.set(profile, email);
    },
  },
  'the manager changes their own address': {
    isOffered: areApart,
    play: async ({ life, model, profile, company }) => {
      const email = model.replaceAddress(company.email);
      const { visitor: manager } = await signInAs(company.world, company.email);
      await changeOwnAddress(company.world, manager, email);
      life.companies[profile] = { ...company, email, manager };
    },
  },
  'the colleague is erased, and a program sends them again': {
    isOffered: hasColleague,
    play: async (turn) => {
      const { model, profile, company } = turn;
      const email = colleagueOf(turn);
      await eraseAddress(company.world, email);
      await (await apiAs(company.world, 'territory-lead')).send('POST', '/contacts', {
        actorId: company.id,
        email,
      });
      model.mayBeMailed.set(email, false);
      model.colleagues.delete(profile);
    },
  },
};
