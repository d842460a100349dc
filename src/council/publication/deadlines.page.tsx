import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { mayWithAny } from '#kit/context/viewer.ts';
import { formatDay } from '#kit/dates/instant.ts';
import { declareForm } from '#kit/forms/declare-form.tsx';
import { Stop } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { recordPermissions } from '../core/permissions.ts';
import { recordRefusals } from '../minutes/messages.ts';
import { keptSittingOf } from '../minutes/request.page.ts';
import { councilWords } from '../model/messages.ts';
import { DeadlineTable } from './deadlines.component.tsx';
import { deadlineWords } from './messages.ts';
import { listDeadlines, type SittingDeadlines } from './queries.ts';
import { recordSending } from './transmission.actions.ts';

const address = '/conseil/echeances';

const sendingForm = declareForm({
  load: async (visit) => (await keptSittingOf(visit, 'act.transmit')).slug,
  form: ({ lang, url: { searchParams } }, slug) => {
    // A task names its meeting, and what there is to send.
    const asked = searchParams.get('seance') === slug ? searchParams.get('envoi') : null;
    const w = inLang(deadlineWords, lang);
    const choices = (['examined_list', 'minutes'] as const).map((value) => ({ value, label: w[value] }));
    return {
      path: `/conseil/seances/${slug}/communications`,
      ...(asked ? { intro: w.sendTitle } : { folded: w.sendTitle }),
      values: { what: asked === 'minutes_to_communes' ? 'minutes' : 'examined_list' },
      questions: [
        { kind: 'choice', name: 'what', label: w.sendWhat, choices, prompt: false },
        { kind: 'day', name: 'sentOn', label: w.sentOn },
      ],
      button: { label: w.recordSending, kind: 'secondary' },
    };
  },
  act: ({ ctx, viewer }, slug, { form, once }) => {
    const what = form.text('what') === 'minutes' ? 'minutes' : 'examined_list';
    return recordSending(ctx, viewer, { slug, what, sentOn: form.text('sentOn'), once });
  },
  refusals: recordRefusals,
  back: () => address,
});

/** POST /conseil/seances/:slug/communications: a sending to the municipal councillors of the communes. */
export const postSending: Screen = sendingForm.postOn(showDeadlines);

/** GET /conseil/echeances: every deadline of the viewer's own assembly, those missed counted first. */
export async function showDeadlines(from: Visit): Promise<Response> {
  const visit = { ...from, path: address };
  const organisationId = visit.viewer.acting?.organisationId;
  if (organisationId === undefined) throw new Stop('NOT_FOUND');
  const w = inLang(deadlineWords, visit.lang);
  const sittings = await listDeadlines(visit.ctx, organisationId);
  const late = sittings.flatMap((one) => one.deadlines).filter((one) => one.state === 'late').length;
  return page(visit, {
    title: w.title,
    crumbs: [{ path: '/conseil', label: councilWords.council[visit.lang] }],
    heading: { lead: w.lead },
    body: (
      <>
        {sittings.length === 0 ? (
          <p>{w.none}</p>
        ) : (
          <Notice kind={late > 0 ? 'warning' : 'success'} text={late > 0 ? w.late(late) : w.nothingLate} />
        )}
        {sittings.map((sitting) => (
          <OneSitting key={sitting.slug} visit={visit} sitting={sitting} />
        ))}
      </>
    ),
  });
}

function OneSitting({ visit, sitting }: { visit: Visit; sitting: SittingDeadlines }): VNode {
  const { lang } = visit;
  const w = inLang(deadlineWords, lang);
  const base = `/conseil/seances/${sitting.slug}`;
  return (
    <section class="stack" aria-labelledby={`s-${sitting.slug}`}>
      <h2 id={`s-${sitting.slug}`}>
        <a href={visit.href(base)}>{sitting.title[lang]}</a>
      </h2>
      <p>
        {w.closedOn(formatDay(sitting.closedAt, lang))}{' '}
        <a href={visit.href(`${base}/proces-verbal`)}>{w.minutesLink}</a>
      </p>
      <DeadlineTable visit={visit} caption={w.ofSitting(sitting.title[lang])} deadlines={sitting.deadlines} />
      {mayWithAny(visit.viewer, recordPermissions, 'act.transmit', visit.viewer.acting?.organisationId) && (
        <sendingForm.Form visit={visit} thing={sitting.slug} />
      )}
      {sitting.acts.map((act) => (
        <section key={act.slug} class="stack" aria-labelledby={`a-${act.slug}`}>
          <h3 id={`a-${act.slug}`}>
            <a href={visit.href(`/conseil/deliberations/${act.slug}`)}>{act.title[lang]}</a>
          </h3>
          <DeadlineTable visit={visit} caption={w.ofAct(act.title[lang])} deadlines={act.deadlines} />
          {mayWithAny(
            visit.viewer,
            recordPermissions,
            'act.transmit',
            visit.viewer.acting?.organisationId,
          ) && (
            <p>
              <a href={visit.href(`/conseil/deliberations/${act.slug}/publicite`)}>{w.manage}</a>
            </p>
          )}
        </section>
      ))}
    </section>
  );
}
