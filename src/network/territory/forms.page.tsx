// What a territory's lead does about the network: follow an office's, or ask to join this site's.

import type { VNode } from 'preact';
import { keyIdOf } from '#journal/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import { refuse } from '#kit/base/result.ts';
import { scopedPath } from '#kit/context/scope.ts';
import { may } from '#kit/context/viewer.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm } from '#kit/fields/field-form.ts';
import { byField } from '#kit/forms/declare-form.tsx';
import { found, Stop } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { listOrganisations, ownSites } from '#people/public.ts';
import { hasDirectory } from '../members/applicants.queries.ts';
import { memberWords } from '../members/messages.ts';
import { listMembers } from '../members/queries.ts';
import { failures, ownNetworkPath } from '../model/member.rules.ts';
import { failureTexts, refusals } from '../model/messages.ts';
import { networkPermissions } from '../model/permissions.ts';
import { readNetwork } from '../national/queries.ts';
import { followOffice, leaveOffice, refreshOffice } from './actions.ts';
import { dossierChoices, dossierForm } from './applications.page.tsx';
import { territoryWords } from './messages.ts';
import { askToJoin, hostHere } from './own-site.actions.ts';
import { findOffice } from './queries.ts';
import type { Office } from './rules.ts';

interface Connection {
  readonly territoryId: string;
  readonly office: Office | undefined;
  /** Its label on this site, while no member is linked to it. */
  readonly freeLabel: string | undefined;
  readonly isListed: boolean;
  /** Whether this site is an office's, to which it may give the address of its own. */
  readonly mayAsk: boolean;
  /** Undefined while its directory is here; null until the office confirms an address. */
  readonly ownSite: string | null | undefined;
}

export function mayConnect({ ctx, viewer }: Visit): boolean {
  return ctx.territory !== undefined && may(viewer, networkPermissions, 'network.join', ctx.territory.id);
}

async function load(visit: Visit): Promise<Connection> {
  const { ctx } = visit;
  if (!mayConnect(visit)) throw new Stop('FORBIDDEN');
  const territoryId = found(ctx.territory).id;
  const office = await findOffice(ctx, territoryId);
  const own = (await readNetwork(ctx)).territories.filter(
    ({ label, member }) => label?.organisationId === territoryId || member?.territoryId === territoryId,
  );
  const ownSite = (await ownSites(ctx)).get(territoryId);
  const hasOffice = (await listOrganisations(ctx)).some((one) => one.kind === 'programme_office');
  return {
    territoryId,
    ownSite,
    mayAsk: ownSite !== undefined || own.length > 0 || (hasOffice && !ctx.territory?.main),
    office,
    freeLabel: own.find((one) => !one.member)?.label?.slug,
    isListed: office?.content.isListed ?? own.some((one) => one.member),
  };
}

const shared = { load, refusals, back: (): string => ownNetworkPath };
const faultFields = Object.fromEntries(
  [...failures, 'URL_INVALID', 'URL_CREDENTIALS', 'NOT_AN_OFFICE'].map((code) => [code, 'url']),
);

const followForm = fieldForm({
  ...shared,
  fields: { url: ask.text(territoryWords.officeAddress, { hint: territoryWords.officeHint, max: 500 }) },
  form: ({ lang }) => ({
    path: ownNetworkPath,
    hidden: { act: 'follow' },
    button: territoryWords.follow[lang],
  }),
  act: ({ ctx, site }, { territoryId }, { values, once }) =>
    followOffice(ctx, site, { territoryId, url: values.url, publicKey: null }, once),
  faultFields,
});

const keyForm = fieldForm({
  ...shared,
  fields: { key: ask.hidden() },
  form: ({ lang }, { office }) => ({
    path: ownNetworkPath,
    hidden: { act: 'key', key: office?.offeredKey ?? '' },
    button: memberWords.acceptKey[lang],
  }),
  act: async ({ ctx, site }, { office }, { values, key }) =>
    office && [office.offeredKey, office.publicKey].includes(values.key)
      ? followOffice(ctx, site, { ...office, publicKey: values.key }, key)
      : refuse('KEY_NOT_OFFERED' as const),
});

const refreshForm = fieldForm({
  ...shared,
  form: ({ lang }) => ({
    path: ownNetworkPath,
    hidden: { act: 'refresh' },
    button: { label: memberWords.refresh[lang], kind: 'secondary' },
  }),
  act: ({ ctx, site }, { office }) => refreshOffice(ctx, site, found(office)),
});

const leaveForm = fieldForm({
  ...shared,
  form: ({ lang }) => ({
    path: ownNetworkPath,
    hidden: { act: 'leave' },
    button: { label: territoryWords.leave[lang], kind: 'quiet' },
  }),
  act: ({ ctx }, { territoryId }) => leaveOffice(ctx, territoryId),
});

const askForm = fieldForm({
  ...shared,
  fields: { site: ask.text(territoryWords.ownAddress, { hint: territoryWords.askHint, max: 500 }) },
  form: ({ lang }) => ({ path: ownNetworkPath, hidden: { act: 'ask' }, button: territoryWords.ask[lang] }),
  act: ({ ctx, viewer }, { territoryId, freeLabel, mayAsk }, { values, key }) => {
    if (!mayAsk) throw new Stop('NOT_FOUND');
    const name = found(viewer.acting).organisationName;
    return askToJoin(ctx, { territoryId, name, url: values.site, labelSlug: freeLabel }, key);
  },
  faultFields: { URL_INVALID: 'site', URL_CREDENTIALS: 'site' },
});

const hostForm = fieldForm({
  ...shared,
  form: ({ lang }) => ({
    path: ownNetworkPath,
    hidden: { act: 'host' },
    folded: territoryWords.hostHere[lang],
    intro: territoryWords.hostHint[lang],
    button: { label: territoryWords.hostHere[lang], kind: 'secondary' },
  }),
  act: ({ ctx }, { territoryId }, { key }) => hostHere(ctx, territoryId, key),
});

/** On the office's site, for a team that has said that it has its own. */
async function ownSiteSection(visit: Visit, thing: Connection, asked: string | null): Promise<VNode> {
  const w = inLang(territoryWords, visit.lang);
  const { ownSite, territoryId } = thing;
  return (
    <section class="stack no-print" aria-labelledby="lien">
      <h2 id="lien">{w.ownSite}</h2>
      {asked && <Notice kind="info" text={w.asked(asked)} />}
      {ownSite && (
        <p>
          <a href={ownSite}>{ownSite}</a>. {w.confirmed}
        </p>
      )}
      <p>{ownSite || asked ? w.followThere(visit.site.publicUrl) : w.noAddress}</p>
      {(await hasDirectory(visit.ctx, territoryId)) && (
        <p>
          <a href={visit.href('/acteurs')}>{w.keptHere}</a>
        </p>
      )}
      <askForm.Form visit={visit} thing={thing} folded={ownSite || asked ? w.otherAddress : undefined} />
      {!ownSite && <hostForm.Form visit={visit} thing={thing} />}
    </section>
  );
}

export async function connectionSection(visit: Visit): Promise<VNode> {
  const { ctx, lang, site } = visit;
  const w = inLang(territoryWords, lang);
  const thing = await load(visit);
  const { office, territoryId, freeLabel, isListed } = thing;
  const request = (await listMembers(ctx)).find(
    (one) => one.state === 'asked' && one.territoryId === territoryId,
  );
  if (thing.ownSite !== undefined) return ownSiteSection(visit, thing, request?.url ?? null);
  const ownUrl = site.publicUrl + scopedPath('territory', ctx.territory, '/').replace(/\/$/, '');
  return (
    <section class="stack no-print" aria-labelledby="lien">
      <h2 id="lien">{w.settings}</h2>
      {office?.failure && (
        <Notice kind="warning" role="status" text={failureTexts[office.failure][lang]}>
          {office.offeredKey && <p>{memberWords.newKey[lang](keyIdOf(office.offeredKey))}</p>}
          {office.offeredKey && <keyForm.Form visit={visit} thing={thing} />}
        </Notice>
      )}
      {request?.url && <Notice kind="info" text={w.asked(request.url)} />}
      {!freeLabel && !isListed && <p>{w.notListed(ownUrl)}</p>}
      {thing.mayAsk && (
        <askForm.Form visit={visit} thing={thing} folded={freeLabel ? undefined : w.ownSite} />
      )}
      {request && <hostForm.Form visit={visit} thing={thing} />}
      {await dossierChoices(visit)}
      {office ? (
        <div class="row">
          <refreshForm.Form visit={visit} thing={thing} />
          <leaveForm.Form visit={visit} thing={thing} />
        </div>
      ) : (
        <followForm.Form visit={visit} thing={thing} folded={freeLabel || isListed ? w.follow : undefined} />
      )}
    </section>
  );
}

export function postConnection(page: Screen): Screen {
  return byField('act', {
    follow: followForm.postOn(page),
    key: keyForm.postOn(page),
    refresh: refreshForm.postOn(page),
    leave: leaveForm.postOn(page),
    ask: askForm.postOn(page),
    host: hostForm.postOn(page),
    dossier: dossierForm.postOn(page),
  });
}
