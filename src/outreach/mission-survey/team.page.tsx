import type { VNode } from 'preact';
import { CorrectionLink } from '#evidence/parts.tsx';
import { inLang } from '#kit/base/i18n.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { civilDay, formatDay } from '#kit/dates/instant.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm } from '#kit/fields/field-form.ts';
import type { DeclaredForm } from '#kit/forms/declare-form.tsx';
import { MissingMail } from '#kit/forms/mail-note.tsx';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { unsubscribedAmong } from '#people/public.ts';
import { missionPath } from '../core/access.rules.ts';
import { words } from '../core/messages.ts';
import type { Mission, MissionResult } from '../core/model.rules.ts';
import { missionMeasures, resultSaid } from '../core/outcome.rules.ts';
import { crumbsTo, ownMission } from '../missions/access.page.ts';
import { delegationWords } from '../missions/delegation.messages.ts';
import { missionWords } from '../missions/messages.ts';
import { readResults } from '../missions/queries.ts';
import { type Recipient, readRecipients } from '../missions/recipients.queries.ts';
import { askDelegates, dueRecipients, publishTotals } from './actions.ts';
import { missionSurveyRefusals, missionSurveyWords } from './messages.ts';
import { readerTeamId, readRespondents } from './queries.ts';
import { askedMeasures, type Respondent, shownTotal, surveyPath, type Total, totalsOf } from './rules.ts';

const all = { ...words, ...missionSurveyWords };

interface Survey {
  readonly mission: Mission;
  readonly teamId: string | null;
  readonly respondents: readonly Respondent[];
  readonly recipients: readonly Recipient[];
  readonly totals: readonly Total[];
}

async function load(visit: Visit): Promise<Survey> {
  const { ctx, site } = visit;
  const mission = await ownMission(visit);
  found(mission.startsOn <= civilDay(ctx.now()) ? mission : null);
  const teamId = readerTeamId(actionContextOf(visit), mission);
  const respondents = await readRespondents(ctx, mission, teamId);
  const known = site.mail === 'none' ? [] : await readRecipients(ctx, mission);
  const refusing = await unsubscribedAmong(
    ctx,
    known.map((one) => one.email),
  );
  const totals = totalsOf(respondents, await readResults(ctx, mission.slug, { withdrawn: true }));
  return {
    mission,
    teamId,
    respondents,
    totals,
    recipients: known.filter((one) => !refusing.has(one.email)),
  };
}

function readyTotals({ totals }: Survey): Total[] {
  return totals.filter((one) => one.state === 'ready');
}

export const sendForm: DeclaredForm<Survey> = fieldForm({
  load,
  form: ({ lang }, { mission, respondents }) => ({
    path: surveyPath(mission),
    hidden: { act: 'send' },
    button: respondents.some((one) => one.askedAt)
      ? { label: all.remind[lang], kind: 'secondary' }
      : all.send[lang],
  }),
  mails: ({ ctx }, { recipients, respondents }) => ({
    to: dueRecipients(recipients, respondents, ctx.now()).length,
  }),
  act: ({ ctx, site, viewer }, survey, { key }) =>
    askDelegates(ctx, survey, { publicUrl: site.publicUrl, senderId: viewer.acting?.organisationId }, key),
  refusals: missionSurveyRefusals,
  back: (_, { mission }) => surveyPath(mission),
});

export const publishForm: DeclaredForm<Survey> = fieldForm({
  load,
  fields: ({ lang }, survey) => ({
    totals: ask
      .several(
        all.toPublish,
        readyTotals(survey),
        (one) => ({
          value: shownTotal(one),
          label: `${missionMeasures[one.measure].name[lang]} (${resultSaid(one.measure, one.value, lang)})`,
        }),
        { hint: all.publishHint },
      )
      .codes({ NOT_OFFERED: 'TOTALS_CHANGED' }),
  }),
  form: ({ lang }, survey) => ({
    path: surveyPath(survey.mission),
    hidden: { act: 'publish' },
    values: { totals: readyTotals(survey) },
    button: all.publish[lang],
  }),
  act: ({ ctx }, survey, { values, key }) => publishTotals(ctx, survey, values.totals, key),
  refusals: missionSurveyRefusals,
  back: (_, { mission }) => missionPath(mission),
});

function Answers({ visit, survey }: { visit: Visit; survey: Survey }): VNode {
  const { lang } = visit;
  const w = inLang(all, lang);
  const stateOf = ({ key, answer, askedAt, isUndelivered }: Respondent): string => {
    if (answer) return w.answered;
    if (isUndelivered) return w.undelivered;
    if (askedAt) return w.askedOn(formatDay(askedAt, lang));
    return survey.recipients.some((one) => one.key === key) ? w.notAsked : w.noAddress;
  };
  return (
    <DataTable<Respondent>
      caption={w.answers}
      rows={survey.respondents}
      columns={[
        { head: w.company, cell: (one) => one.name },
        visit.site.mail !== 'none' && { head: w.state, cell: stateOf },
        ...askedMeasures.map((measure) => ({
          head: missionMeasures[measure].name[lang],
          num: true,
          cell: ({ answer }: Respondent) =>
            answer?.[measure] ? resultSaid(measure, BigInt(answer[measure]), lang) : '—',
        })),
        {
          head: w.actions,
          cell: ({ key, name }) => (
            <a href={visit.href(`${visit.path}?saisie=reponse&entreprise=${key}`)}>
              {w.enter}
              <span class="visually-hidden">, {name}</span>
            </a>
          ),
        },
      ]}
    />
  );
}

function Totals({ visit, survey }: { visit: Visit; survey: Survey }): VNode {
  const { lang } = visit;
  const w = inLang(all, lang);
  const { mission, respondents, totals } = survey;
  const publicResult = ({ measure }: Total): MissionResult | undefined =>
    mission.results.find((one) => one.measure === measure);
  const differs = (one: Total): boolean =>
    one.state === 'published' && publicResult(one)?.value !== one.value;
  const stateOf = (one: Total): string => {
    if (!differs(one)) return w[one.state];
    return publicResult(one) ? w.outdated : w.withdrawn;
  };
  const publicCell = (one: Total): string => {
    const result = publicResult(one);
    return result ? resultSaid(one.measure, result.value, lang) : '—';
  };
  const actionCell = (one: Total): VNode | string => {
    const result = publicResult(one);
    const id = result?.id ?? one.resultId;
    if (!id) return '—';
    return (
      <CorrectionLink
        visit={visit}
        path={`${missionPath(mission)}/resultats/${id}`}
        about={missionMeasures[one.measure].name[lang]}
        label={result ? 'editOrWithdraw' : 'restore'}
      />
    );
  };
  const hasPublished = totals.some((one) => one.resultId || publicResult(one));
  return (
    <>
      <DataTable<Total>
        caption={w.totals}
        note={w.secrecy}
        rows={totals.filter((one) => one.answered > 0 || one.resultId)}
        columns={[
          { head: w.result, cell: (one) => missionMeasures[one.measure].name[lang] },
          {
            head: w.presentTotal,
            num: true,
            cell: (one) => resultSaid(one.measure, one.answered > 0 ? one.value : null, lang),
          },
          hasPublished && { head: w.publicFigure, num: true, cell: publicCell },
          { head: w.answers, num: true, cell: (one) => `${one.answered} / ${respondents.length}` },
          { head: w.state, cell: stateOf },
          hasPublished && { head: w.actions, cell: actionCell },
        ]}
      />
      {totals.some(differs) && <Notice kind="warning" text={delegationWords.publishedOnce[lang]} />}
    </>
  );
}

/** Above the form where results are typed, which would publish a withheld total like any other figure. */
export async function withheldNotice(visit: Visit, mission: Mission): Promise<VNode | null> {
  const { ctx, lang } = visit;
  const w = inLang(all, lang);
  const respondents = await readRespondents(ctx, mission, readerTeamId(actionContextOf(visit), mission));
  const names = totalsOf(respondents, await readResults(ctx, mission.slug, { withdrawn: true }))
    .filter((one) => one.state === 'withheld' && one.answered > 0)
    .map((one) => missionMeasures[one.measure].name[lang]);
  if (names.length === 0) return null;
  return <Notice kind="warning" text={`${w.typedWithheld(names.join(', '))} ${w.secrecy}`} />;
}

/** GET /international/missions/:slug/resultats?saisie=entreprises */
export const showSurvey: Screen = async (visit) => {
  const { ctx, lang } = visit;
  const w = inLang(all, lang);
  const survey = await load(visit);
  const { mission, recipients, respondents } = survey;
  const hasUnread = (await readRespondents(ctx, mission, null)).some(
    (one, rank) => one.answer && !respondents[rank]?.answer,
  );
  return page(visit, {
    title: w.title,
    heading: { lead: w.lead },
    actions: [{ path: visit.path, label: missionWords.record[lang] }],
    crumbs: crumbsTo(mission, lang),
    body: (
      <>
        <MissingMail visit={visit} advice={w.noMail} />
        {hasUnread && <Notice kind="info" text={w.givenToOthers} />}
        {dueRecipients(recipients, respondents, ctx.now()).length > 0 && (
          <sendForm.Form visit={visit} thing={survey} />
        )}
        <Answers visit={visit} survey={survey} />
        <Totals visit={visit} survey={survey} />
        {readyTotals(survey).length > 0 && <publishForm.Form visit={visit} thing={survey} />}
      </>
    ),
  });
};
