import type { VNode } from 'preact';
import { DocumentBlocks } from '#council/parts.tsx';
import { minutesToday, type OnAgenda, statutesSay } from '#council/public.ts';
import { inLang, type Lang, type Said } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { type ActionContext, actionContextOf } from '#kit/context/action-context.ts';
import { conflictOfInterest } from '#kit/context/conflict.ts';
import { civilDay, formatInstant } from '#kit/dates/instant.ts';
import { redirect } from '#kit/http/answers.ts';
import { worded } from '#kit/http/objection.ts';
import { found, Stop } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { MailNotice } from '#people/parts.tsx';
import { hiddenFromDemo, type PersonCard, personCards } from '#people/public.ts';
import { ownApplications } from '../applications/queries.ts';
import { fundingCrumb, rehearsalNotice } from '../core/layout.component.tsx';
import { fundingWords } from '../core/messages.ts';
import { findEnvelope, readEnvelopes } from '../ledger/envelopes.queries.ts';
import type { Application } from '../model/application.rules.ts';
import { committeePath, mayConstitute, minutesPath } from '../model/committee.rules.ts';
import type { Envelope } from '../model/envelope.rules.ts';
import { applicationPath, envelopePath } from '../model/paths.rules.ts';
import type { Naming } from '../model/recount.rules.ts';
import { isInterested, keepsBooks, manages, oversees, withAnyMandate } from '../model/rights.rules.ts';
import { applicationIdOf, memberApplications, putBeforeMember } from './members.queries.ts';
import { committeeRefusals, committeeWords, minutesStateNames, sittingStateNames } from './messages.ts';
import {
  assemblyAt,
  type CommitteeFile,
  committeeFiles,
  committeeOf,
  type InvestmentCommittee,
  isKeptOut,
  ownPendingApplication,
  unnamedMembers,
} from './queries.ts';

export function committeeCrumbs(envelope: Envelope, lang: Lang) {
  return [
    fundingCrumb(lang),
    { path: envelopePath(envelope), label: envelope.name[lang] },
    { path: committeePath(envelope), label: committeeWords.title[lang] },
  ];
}

type Member = Awaited<ReturnType<typeof assemblyAt>>['members'][number];

/** By capacity (FND-04); `names` is null for the public. */
export function Members({
  lang,
  note,
  members,
  names,
}: {
  lang: Lang;
  note: string;
  members: readonly Member[];
  names: ReadonlyMap<string, PersonCard> | null;
}) {
  const w = inLang(committeeWords, lang);
  const capacity = {
    head: w.capacity,
    cell: (one: Member) =>
      [one.capacity, one.presides && w.presides, !one.isSeated && w.unseated].filter(Boolean).join(' — '),
  };
  const name = {
    head: w.name,
    cell: (one: Member) => names?.get(one.personId)?.name ?? fundingWords.unknown[lang],
  };
  return (
    <DataTable
      caption={w.members}
      note={note}
      rows={members}
      columns={names ? [capacity, name, { head: w.namingAct, cell: (one) => one.act ?? '—' }] : [capacity]}
    />
  );
}

export function Revoked({
  lang,
  namings,
  names,
}: {
  lang: Lang;
  namings: readonly Naming[];
  names: ReadonlyMap<string, PersonCard>;
}) {
  const w = inLang({ ...fundingWords, ...committeeWords }, lang);
  const rows = namings.flatMap((one) =>
    one.revokedAt ? [{ ...one, day: civilDay(one.revokedAt), text: one.revokingAct ?? '' }] : [],
  );
  return (
    <DataTable
      caption={w.revoked}
      rows={rows}
      columns={[
        { head: w.capacity, cell: (one) => one.capacity },
        { head: w.name, cell: (one) => names.get(one.personId)?.name ?? w.unknown },
        { head: w.revokingAct, cell: (one) => worded(committeeWords.revokedOn, one, lang) },
      ]}
    />
  );
}

export function Files({ visit, files }: { visit: Visit; files: readonly CommitteeFile[] }) {
  const { lang } = visit;
  const w = inLang({ ...fundingWords, ...committeeWords }, lang);
  return (
    <DataTable
      caption={w.files}
      note={w.filesNote}
      empty={w.noFiles}
      rows={files}
      columns={[
        { head: w.project, cell: (one) => <a href={visit.href(applicationPath(one.id))}>{one.title}</a> },
        { head: w.beneficiary, cell: (one) => one.beneficiary },
        { head: w.proposed, num: true, cell: (one) => formatAmount(one.proposal.cents, lang) },
        {
          head: w.state,
          cell: ({ hearing, wording }) => (wording ? `${w[hearing]} — ${wording[lang]}` : w[hearing]),
        },
      ]}
    />
  );
}

function MemberFiles({ visit, files }: { visit: Visit; files: readonly Application[] }): VNode {
  const w = inLang({ ...fundingWords, ...committeeWords }, visit.lang);
  return (
    <DataTable
      caption={w.files}
      rows={files}
      columns={[
        { head: w.project, cell: (one) => <a href={visit.href(applicationPath(one.id))}>{one.title}</a> },
        { head: w.beneficiary, cell: (one) => one.beneficiary },
      ]}
    />
  );
}

export function Sittings({
  visit,
  envelope,
  committee,
}: {
  visit: Visit;
  envelope: Envelope;
  committee: InvestmentCommittee;
}) {
  const { lang, viewer } = visit;
  const w = inLang({ ...fundingWords, ...committeeWords }, lang);
  const desk = viewer.mandates.find(
    (one) => one.role === 'council_secretariat' && one.organisationId === committee.organisationId,
  );
  const next = ({ id, slug, state }: OnAgenda['sitting']) => {
    const stops = { drafted: ['convocation', w.convene], closed: ['proces-verbal', w.write] } as const;
    const [page, label] =
      state === 'drafted' || state === 'closed' ? stops[state] : (['secretariat', w.hold] as const);
    const places = committee.agendas.filter((one) => one.sitting.id === id);
    return (
      <div class="row">
        {desk && (
          <a class="button" data-kind="secondary" href={visit.href(`/conseil/seances/${slug}/${page}`)}>
            {label}
          </a>
        )}
        {state === 'closed' && !isKeptOut(actionContextOf(visit), places) && (
          <a href={visit.href(minutesPath(envelope, id))}>{w.read}</a>
        )}
      </div>
    );
  };
  return (
    <DataTable
      caption={w.sittings}
      rows={[...new Map(committee.agendas.map(({ sitting }) => [sitting.id, sitting])).values()]}
      columns={[
        { head: w.sitting, cell: (one) => (one.plannedAt ? formatInstant(one.plannedAt, lang) : w.unknown) },
        { head: w.state, cell: (one) => sittingStateNames[one.state][lang] },
        { head: w.next, cell: next },
      ]}
    />
  );
}

/** For everybody, in which capacity members sit; for those who oversee, their names, the files and the sittings. */
export const showCommittee: Screen = async (visit) => {
  const { ctx, lang } = visit;
  const [hand, w] = [actionContextOf(visit), inLang(committeeWords, lang)];
  const envelope = found(await findEnvelope(ctx, visit.params['slug']));
  const committee = await committeeOf(ctx, envelope);
  const [path, crumbs] = [committeePath(envelope), committeeCrumbs(envelope, lang).slice(0, -1)];
  const head = {
    title: w.title,
    heading: { lead: w.lead },
    notice: rehearsalNotice(envelope.standing, lang),
    crumbs,
  };
  const obstacle = await namingObstacle(hand, envelope);
  const isOperator = withAnyMandate(hand, keepsBooks) && !obstacle;
  const notice = obstacle && <Notice kind="info" text={obstacle[lang]} />;
  if (!committee)
    return page(visit, {
      ...head,
      actions: isOperator ? [{ path: `${path}/constitution`, label: w.constitute, main: true }] : [],
      body: (
        <>
          <p>{committeeRefusals.NO_COMMITTEE[lang]}</p>
          {notice}
        </>
      ),
    });
  const { members, quorum } = await assemblyAt(ctx, committee, ctx.now());
  const inside = oversees(hand, envelope);
  const files = inside ? await committeeFiles(hand, envelope, committee) : [];
  const names = inside
    ? await visibleNames(
        visit,
        [...members, ...committee.namings].map((one) => one.personId),
      )
    : null;
  const refers =
    withAnyMandate(hand, (one) => manages(one, envelope)) && files.some((one) => one.hearing === 'waiting');
  const mayName = isOperator && (await unnamedMembers(ctx, committee)).length > 0;
  const naming = [
    ...(mayName ? [{ path: `${path}/nomination`, label: w.nameMember, main: true }] : []),
    ...(isOperator && members.some((one) => one.act !== null)
      ? [{ path: `${path}/revocation`, label: w.revoke }]
      : []),
  ];
  const note = [
    worded(committeeWords.constituted, { day: committee.day, text: committee.act }, lang),
    worded(committeeWords.quorumIs, { text: statutesSay.quorum[quorum.value][lang] }, lang),
    w.counting,
  ];
  return page(visit, {
    ...head,
    actions: refers ? [{ path: `${path}/seance`, label: w.refer, main: true }] : naming,
    body: (
      <>
        {notice}
        {inside ? (
          <Files visit={visit} files={files} />
        ) : (
          <MemberFiles visit={visit} files={await putBeforeMember(hand, committee)} />
        )}
        {inside && <Sittings visit={visit} envelope={envelope} committee={committee} />}
        <Members lang={lang} note={note.join(' ')} members={members} names={names} />
        {isOperator && <MailNotice visit={visit} />}
        {names && <Revoked lang={lang} namings={committee.namings} names={names} />}
      </>
    ),
  });
};

/** The council's minutes under the members' capacities (FND-04), for those who oversee: the council's own doors are closed to them. */
export const showCommitteeMinutes: Screen = async (visit) => {
  const { ctx, lang } = visit;
  const envelope = found(await findEnvelope(ctx, visit.params['slug']));
  if (!oversees(actionContextOf(visit), envelope)) throw new Stop('NOT_FOUND');
  const committee = found(await committeeOf(ctx, envelope));
  const places = committee.agendas.filter((one) => one.sitting.id === visit.params['id']);
  const { sitting } = found(places[0]);
  if (sitting.state === 'drafted' || isKeptOut(actionContextOf(visit), places)) throw new Stop('NOT_FOUND');
  const { state, text, openedAt } = await minutesToday(ctx, sitting.id, lang);
  const { members } = await assemblyAt(ctx, committee, openedAt ?? sitting.plannedAt ?? ctx.now());
  const names = await visibleNames(
    visit,
    members.map((one) => one.personId),
  );
  return page(visit, {
    title: committeeWords.minutes[lang],
    heading: { lead: minutesStateNames[state][lang] },
    notice: rehearsalNotice(envelope.standing, visit.lang),
    crumbs: committeeCrumbs(envelope, lang),
    body: (
      <>
        <Members lang={lang} note={committeeWords.inOffice[lang]} members={members} names={names} />
        <h2>{text.title}</h2>
        <DocumentBlocks blocks={text.blocks} />
      </>
    ),
  });
};

/** Where an item's link to its subject leads: the application for whoever may read it, else the committee that the reader acts for. */
export const backToCommittee: Screen = async (visit) => {
  const hand = actionContextOf(visit);
  const id = await applicationIdOf(visit.ctx, visit.params['id']);
  const readable = [
    ...(await memberApplications(hand)).map((one) => one.application),
    ...(await ownApplications(hand)).filter(
      (one) => oversees(hand, one.call.envelope) && !isInterested(hand, one),
    ),
  ];
  if (id && readable.some((one) => one.id === id)) return redirect(visit, applicationPath(id));
  const { organisationId } = found(visit.viewer.acting);
  for (const envelope of await readEnvelopes(visit.ctx))
    if ((await committeeOf(visit.ctx, envelope))?.organisationId === organisationId)
      return redirect(visit, committeePath(envelope));
  throw new Stop('NOT_FOUND');
};

/** Why this operator may not choose the committee's members. */
async function namingObstacle(hand: ActionContext, envelope: Envelope): Promise<Said | null> {
  if (!withAnyMandate(hand, keepsBooks)) return null;
  if (!withAnyMandate(hand, (one) => mayConstitute(one, envelope))) return committeeWords.managerCannotName;
  const own = await ownPendingApplication(hand, envelope);
  return own ? conflictOfInterest(own.organisationName) : null;
}

async function visibleNames(visit: Visit, personIds: readonly string[]): ReturnType<typeof personCards> {
  const hidden = await hiddenFromDemo(visit);
  return personCards(
    visit.ctx,
    personIds.filter((id) => !hidden.has(id)),
  );
}
