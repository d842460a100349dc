// What a label call gives to the shared sign-up, and what the office does about it.
import { signUpRefusals } from '#intake/parts.tsx';
import type { Applicant, SignUpAnswer, SignUpCall, SignUpKind } from '#intake/public.ts';
import { answerSignUp } from '#intake/writes.ts';
import { keyWithContent, runAction } from '#journal/action.ts';
import type { JournalEvent } from '#journal/record.ts';
import { addressIn } from '#kit/base/i18n.ts';
import { translatedMail } from '#kit/base/mail-text.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import type { Submitted } from '#kit/fields/submitted.ts';
import type { Sent } from '#kit/forms/act-screens.tsx';
import type { Objection } from '#kit/http/objection.ts';
import { those } from '#kit/http/route-line.ts';
import type { Visit } from '#kit/http/visit.ts';
import { invitedTeam, listOrganisations, ownSites } from '#people/public.ts';
import {
  addMessage,
  endMandates,
  enterSecondaryTerritory,
  removeOwnSite,
  setOwnSite,
} from '#people/writes.ts';
import { callKey } from '../../call/calls/late-filing.queries.ts';
import { callWords } from '../../call/calls/messages.ts';
import { callDoor } from '../../call/calls/opening-period.rules.ts';
import { type Call, listCalls } from '../../call/calls/queries.ts';
import { callPermissions } from '../../core/permissions.ts';
import { readTerritories } from '../territories/queries.ts';
import { territorySignUpWords as words } from './messages.ts';
import {
  freeTerritorySlug,
  isTerritoryNameTaken,
  territoriesNamed,
  territoriesThatFiled,
  unclaimedTerritories,
} from './queries.ts';

const office = those(callPermissions, 'call.publish');

const applicant: Applicant = {
  label: words.territory,
  asksSiret: false,
  site: { label: words.site, hint: words.siteHint },
  role: 'territory_lead',
  roles: ['territory_lead'],
  help: { title: words.knownTitle, texts: [words.knownText] },
  isNameTaken: async (ctx, name) =>
    (await isTerritoryNameTaken(ctx, name)) &&
    !(await unclaimedTerritories(ctx, name)).some((one) => one.match === 'same'),
  unclaimed: unclaimedTerritories,
  recognise: async (ctx, { organisation }, ownIds) =>
    (await territoriesNamed(ctx, organisation)).find(({ id }) => ownIds.includes(id))?.id ?? null,
};

async function createTerritory(
  tx: Tx,
  name: string,
  id: string,
  at: Date,
): Promise<Result<JournalEvent[], Objection>> {
  const reader = { db: readOnly(tx), now: () => at };
  // The slug first: a namesake that arrives between the two reads is then seen by the check, or by the constraint.
  const slug = await freeTerritorySlug(reader, name);
  if (await isTerritoryNameTaken(reader, name)) return refuse({ field: null, code: 'NAME_TAKEN' });
  await enterSecondaryTerritory(tx, { slug, name }, at, id);
  return ok([
    {
      event: 'organisation.added',
      subject: `people/organisation/${id}`,
      topic: 'people/organisations',
      data: { name, kind: 'territory' },
    },
  ]);
}

export async function signUpCallOf(
  { ctx, site }: Pick<Visit, 'ctx' | 'site'>,
  call: Call,
): Promise<SignUpCall> {
  const organisations = await listOrganisations(ctx);
  const organiser =
    organisations.find((one) => one.kind === 'programme_office') ??
    organisations.find((one) => one.kind === 'instance');
  const isOffered = call.content.parameters.selfSignUp === true;
  const isOpen = callDoor(call, ctx.now()).kind === 'open';
  return {
    key: callKey(call.slug),
    title: call.name,
    path: `/appels/${call.slug}`,
    list: { path: '/appels', label: callWords.calls },
    closed: !isOpen ? signUpRefusals.CALL_NOT_OPEN : isOffered ? null : words.notOffered,
    contact: { name: organiser?.name ?? null, organisationId: organiser?.id ?? null, details: null },
    applicant,
    createOrganisation: async (tx, { organisation: name, site: url }, territoryId, at) => {
      const reader = { db: readOnly(tx) };
      const known = (await readTerritories(reader)).byId.get(territoryId);
      const created = known ? ok([]) : await createTerritory(tx, name, territoryId, at);
      if (!created.ok) return created;
      const confirmed = (await ownSites(reader)).get(territoryId);
      // An imported territory's pages were closed for lack of a team.
      if (!url && confirmed === null) return ok([await removeOwnSite(tx, territoryId)]);
      if (!url || !site.requestOwnSite || confirmed) return created;
      const requested = await site.requestOwnSite(tx, { territoryId, name: known?.name ?? name, url }, at);
      return ok([...created.value, await setOwnSite(tx, territoryId, null), ...requested]);
    },
    landing: async (reader, organisationId) => {
      const territory = (await listOrganisations(reader)).find(({ id }) => id === organisationId);
      const path = (await ownSites(reader)).has(organisationId)
        ? '/candidatures/import'
        : '/candidatures/nouvelle';
      return `${path}?appel=${call.slug}&pour=${territory?.slug ?? ''}`;
    },
  };
}

export const labelSignUps: SignUpKind = {
  route: '/appels/:slug',
  area: 'labels',
  atAddress: async ({ ctx, site, params }) => {
    const call = (await listCalls(ctx)).find(({ slug }) => slug === params['slug']);
    return call ? signUpCallOf({ ctx, site }, call) : null;
  },
  // Once the office withdraws the sign-up from a call, the links already sent no longer create a territory.
  withKey: async ({ ctx, site }, key) => {
    const call = (await listCalls(ctx)).find(({ slug }) => callKey(slug) === key);
    return call?.content.parameters.selfSignUp ? signUpCallOf({ ctx, site }, call) : null;
  },
};

export function decideSignUp(
  hand: ActionContext,
  asked: Parameters<typeof answerSignUp>[2],
  sent: Submitted<SignUpAnswer>,
  site: Pick<Visit['site'], 'mail'>,
): Promise<Result<unknown, Objection>> {
  return answerSignUp(hand, office, asked, sent, async (tx, { call, signUp }) => {
    if (site.mail !== 'smtp') return;
    const texts = translatedMail((lang) => ({
      subject: words.acceptedSubject[lang](call.title[lang]),
      body: `${words.acceptedMail[lang]}\n${hand.publicUrl}${addressIn(lang, '/connexion')}?vers=${call.path}`,
    }));
    await addMessage(tx, { recipient: signUp.email, ...texts }, hand.ctx.now());
  });
}

/** Ends every role in a territory that signed up, unless it has filed a dossier. The caller has checked that it signed up. */
export function withdrawAccess(
  { ctx, today }: ActionContext,
  organisationId: string,
  sent: Sent,
): Promise<Result<unknown, Objection>> {
  return runAction<readonly string[], Objection>(ctx, {
    allowed: office,
    once: keyWithContent(sent),
    events: (ids) => ids.map((id) => ({ event: 'mandate.ended', subject: `people/mandate/${id}` })),
    work: async (tx) => {
      const reader = { db: readOnly(tx), now: ctx.now };
      if ((await territoriesThatFiled(reader)).has(organisationId))
        return refuse({ field: null, code: 'HAS_FILED' });
      const team = await invitedTeam(reader, organisationId);
      if (team.length === 0) return refuse({ field: null, code: 'ALREADY_DONE' });
      for (const { personId, role } of team)
        await endMandates(tx, { personId, organisationId, roles: [role] }, today, today);
      return ok(team.map((one) => one.mandateId));
    },
  });
}
