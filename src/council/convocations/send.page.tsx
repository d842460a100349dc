import type { VNode } from 'preact';
import { inLang, type Said } from '#kit/base/i18n.ts';
import { civilDay, formatDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm } from '#kit/fields/field-form.ts';
import { ifMailed } from '#kit/forms/mail-outcome.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { Fact } from '#kit/ui/fact.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { MailNotice } from '#people/parts.tsx';
import { EnclosureLinks, enclosuresField, offeredEnclosures } from '../agenda/enclosures.component.tsx';
import type { Enclosure } from '../agenda/papers.rules.ts';
import { draftCrumbs, draftOf, preparationPath } from '../agenda/request.page.ts';
import { membersInOffice } from '../assemblies/queries.ts';
import { Panel } from '../core/panel.component.tsx';
import { bracketed, capitalised, citation } from '../core/wording.rules.ts';
import { DatedRuleText } from '../law/dated-law.component.tsx';
import { copiesRule } from '../law/dated-law.rules.ts';
import type { ConvocationNotice } from '../law/notice.rules.ts';
import { profiles } from '../law/profiles.rules.ts';
import type { Draft } from '../model/draft.rules.ts';
import { addressOf } from '../sittings/request.page.ts';
import { readBroadcast } from '../sittings/sitting.queries.ts';
import { videoWords } from '../video/messages.ts';
import { SemesterNotice } from '../video/semester.component.tsx';
import { findSemester } from '../video/semester.queries.ts';
import { convocationLacks } from './checks.rules.ts';
import { frozenAgenda } from './content.rules.ts';
import { refusalSentence, withSentences } from './convocation.component.tsx';
import { copyWords } from './copies.messages.ts';
import { drawFollowUp } from './follow-up.page.tsx';
import { convocationWords } from './messages.ts';
import { sendConvocation } from './send.actions.ts';
import { NoticeWarnings } from './warnings.component.tsx';
import { noticeWarnings } from './warnings.rules.ts';
import { type WithheldNames, withheldNameWarnings } from './withheld-names.page.tsx';

interface Props {
  readonly visit: Visit;
  readonly draft: Draft;
  readonly notice: ConvocationNotice;
}

/** No law sets the notice of a fund's committee. */
function isCommittee({ assembly }: Draft): boolean {
  return assembly.openTo === 'members';
}

/** The clear days as they are counted today, with the last lawful day and the text that asks for them. */
export function NoticeJudged({ visit, draft, notice }: Props) {
  const { lang } = visit;
  const w = inLang(convocationWords, lang);
  const profile = profiles[draft.assembly.profile];
  const rule = profile.notice[draft.notice];
  const lawful = notice.lawful === 'yes';
  return (
    <Panel id="notice" title={w.noticeTitle}>
      <p>
        <span class="badge" data-tone={lawful ? 'success' : 'error'}>
          {w.clearDays}
          {lang === 'fr' ? ' : ' : ': '}
          {w.daysOf(notice.clearDays, notice.required)}
        </span>
      </p>
      <dl class="facts">
        <Fact term={w.sentToday}>{formatDay(visit.ctx.now(), lang)}</Fact>
        <Fact term={w.sittingOn}>{formatDay(draft.plannedAt, lang)}</Fact>
        <Fact term={w.lastSending}>{formatPartialDate(notice.lastSending, visit.lang)}</Fact>
        {isCommittee(draft) ? (
          <Fact term={w.profile}>{capitalised(rule.says[lang])}.</Fact>
        ) : (
          <>
            <Fact term={w.article}>
              {citation(notice.article, lang)}
              {lang === 'fr' ? ' : ' : ': '}
              {rule.says[lang]}. {notice.mark === 'I' && <span class="badge">{w.inferred}</span>}
            </Fact>
            <Fact term={w.profile}>{profile.name[lang]}</Fact>
          </>
        )}
      </dl>
      <p class="muted">{w.howCounted}</p>
      {!lawful && <LawfulWays visit={visit} draft={draft} notice={notice} />}
    </Panel>
  );
}

/** What may be done instead of a convocation that leaves too late. */
function LawfulWays({ visit, draft, notice }: Props) {
  const w = inLang(convocationWords, visit.lang);
  const { earliest, earliestUrgent, urgencyWouldDo } = notice;
  const urgency = bracketed(
    draft.assembly.profile === 'association' ? null : 'L2121-12 al. 3 CGCT',
    visit.lang,
  );
  return (
    <Notice kind="info" title={w.ways}>
      <ul>
        <li>
          {w.wayLater(formatPartialDate(earliest, visit.lang))}{' '}
          {!isCommittee(draft) && <small>({citation(notice.article, visit.lang)})</small>}
        </li>
        {urgencyWouldDo === 'yes' ? (
          <li>{`${w.wayUrgent}${urgency}.`}</li>
        ) : (
          earliestUrgent !== null && (
            <li>{`${w.wayUrgentLater(formatPartialDate(earliestUrgent, visit.lang))}${urgency}.`}</li>
          )
        )}
      </ul>
      <p>
        <a href={visit.href(`/conseil/seances/${draft.slug}/preparation/seance`)}>{w.changePlan}</a>
      </p>
    </Notice>
  );
}

function sendLabel(draft: Draft): Said {
  return isCommittee(draft) ? convocationWords.sendToCommittee : convocationWords.send;
}

const sendForm = fieldForm({
  load: async (visit) => {
    const draft = await draftOf(visit);
    return { draft, offered: await offeredEnclosures(visit.ctx, draft) };
  },
  fields: ({ lang }, { offered }) => ({ seen: ask.hidden(), enclosures: enclosuresField(offered, lang) }),
  form: ({ lang }, { draft, offered }) => ({
    values: { enclosures: offered.filter((one) => !one.warning) },
    path: addressOf(draft, '/convocation'),
    hidden: { seen: frozenAgenda(draft).sha256 },
    button: sendLabel(draft)[lang],
  }),
  act: async ({ ctx, viewer, lang, site: { publicUrl } }, { draft: { slug, assembly } }, { values, once }) =>
    withSentences(
      lang,
      await sendConvocation(ctx, viewer, {
        slug,
        ...values,
        once,
        // A convocation is written in French: its links lead to the French pages.
        linkTo: (secret) => `${publicUrl}/convocations/${secret}`,
        pageOf: (sitting) => publicUrl + addressOf({ slug: sitting }),
      }),
      assembly.profile,
    ),
  refusals: {},
  back: (_visit, { draft }) => addressOf(draft, '/convocation'),
});

/** Before the sending, what it takes; after it, what became of it. A refused sending shows the same page with every reason. */
export function convocationScreens(withheldNames: WithheldNames): Record<'show' | 'post', Screen> {
  const show: Screen = async (visit) => {
    const draft = await draftOf(visit);
    return draft.state === 'drafted' ? drawCheck(visit, draft, withheldNames) : drawFollowUp(visit, draft);
  };
  return { show, post: sendForm.postOn(show) };
}

async function drawCheck(visit: Visit, draft: Draft, withheldNames: WithheldNames): Promise<Response> {
  const w = inLang(convocationWords, visit.lang);
  const now = visit.ctx.now();
  const members = await membersInOffice(visit.ctx.db, draft.assembly.id, civilDay(draft.plannedAt));
  const withAddress = members.filter((member) => member.email !== null).length;
  const days = { sent: civilDay(now), sitting: civilDay(draft.plannedAt) };
  const ready = convocationLacks(draft, { ...days, members: members.length });
  const offered = await offeredEnclosures(visit.ctx, draft);
  const { live } = await readBroadcast(visit.ctx.db, draft.id);
  return page(visit, {
    title: w.title,
    crumbs: draftCrumbs(visit, draft),
    heading: { kicker: draft.assembly.name, lead: isCommittee(draft) ? w.committeeCheckLead : w.checkLead },
    body: (
      <>
        <MailNotice visit={visit} />
        {await withheldNameWarnings(visit, draft, withheldNames)}
        <section class="stack" aria-labelledby="lacks">
          <h2 id="lacks">{w.lacksTitle}</h2>
          {ready.lacks.length === 0 ? (
            <p>{w.lacksNone}</p>
          ) : (
            <ul>
              {ready.lacks.map((lack) => (
                <li key={lack.code}>{refusalSentence(visit.lang, lack, draft.assembly.profile)}</li>
              ))}
            </ul>
          )}
        </section>
        <NoticeWarnings
          visit={visit}
          warnings={noticeWarnings({ ...draft, ...days, profile: draft.assembly.profile })}
        />
        <NoticeJudged visit={visit} draft={draft} notice={ready.notice} />
        <SemesterNotice visit={visit} found={await findSemester(visit.ctx, draft)} />
        {draft.venue === 'video' && <LiveAddress visit={visit} draft={draft} live={live} />}
        <Panel id="members" title={w.toMembers}>
          <ul>
            <li>{w.membersCount(members.length)}</li>
            <li>{ifMailed(visit, w.byEmail(withAddress), w.notByEmail(withAddress))}</li>
            {members.length > withAddress && <li>{w.byHand(members.length - withAddress)}</li>}
          </ul>
          <CopyReminder visit={visit} draft={draft} />
        </Panel>
        <AgendaToSend visit={visit} draft={draft} offered={offered} />
        <sendForm.Form
          visit={visit}
          thing={{ draft, offered }}
          mails={{ to: withAddress }}
          intro={ready.lacks.length === 0 && w.sendHint}
          button={{
            label: sendLabel(draft)[visit.lang],
            blocked: ready.lacks.length > 0 ? w.sendBlocked : undefined,
          }}
          beside={<a href={visit.href(preparationPath(draft.slug))}>{w.backToDraft}</a>}
        />
      </>
    ),
  });
}

function AgendaToSend({
  visit,
  draft,
  offered,
}: {
  visit: Visit;
  draft: Draft;
  offered: readonly Enclosure[];
}): VNode {
  const w = inLang(convocationWords, visit.lang);
  return (
    <Panel id="frozen" title={w.agenda}>
      <ol>
        {draft.items.map((item) => (
          <li key={item.id}>
            {item.titleFr}
            <EnclosureLinks
              visit={visit}
              slug={draft.slug}
              enclosures={offered.filter((one) => one.itemId === item.id)}
            />
          </li>
        ))}
      </ol>
      <p>
        {w.fingerprint} <code class="hash">sha256:{frozenAgenda(draft).sha256}</code>
      </p>
      <p class="muted">{w.fingerprintHint}</p>
    </Panel>
  );
}

function CopyReminder({ visit, draft }: { visit: Visit; draft: Draft }) {
  const rule = copiesRule(draft.assembly.profile, civilDay(draft.plannedAt));
  return (
    rule && (
      <>
        <DatedRuleText visit={visit} rule={rule} />
        <p>{copyWords.afterSending[visit.lang]}</p>
      </>
    )
  );
}

/** A sitting by video: the address that the convocation will give, or that it is still to be given before the opening. */
function LiveAddress({ visit, draft, live }: { visit: Visit; draft: Draft; live: string | null }) {
  const w = inLang(videoWords, visit.lang);
  return (
    <section class="stack" aria-labelledby="live">
      <h2 id="live">{w.title}</h2>
      {live === null ? <Notice kind="warning" text={w.missing} /> : <p class="broadcast">{live}</p>}
      <p>
        <a href={visit.href(addressOf(draft, '/diffusion'))}>{live === null ? w.give : w.change}</a>
      </p>
    </section>
  );
}
