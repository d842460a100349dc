// The office's steps for a selection: sending to the jury, and recording the committee's opinions.

import { inLang } from '#kit/base/i18n.ts';
import { ok, refuse } from '#kit/base/result.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { formOf } from '#kit/http/form.ts';
import type { Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { TypedText } from '#kit/ui/typed-text.tsx';
import { lastDeposit } from '../../candidature/candidatures/deposits.queries.ts';
import { toTeams } from '../../candidature/candidatures/mailed.component.ts';
import { sessionConflicts } from '../../candidature/candidatures/membership.queries.ts';
import { fileNow } from '../../candidature/candidatures/progress.queries.ts';
import type { Candidature } from '../../candidature/candidatures/queries.ts';
import { instructionWords } from '../../core/office.messages.ts';
import { outsideAdviceWords } from '../../core/outside-advice.messages.ts';
import { eventsFor } from '../../model/candidature-steps.rules.ts';
import { recordOutsideAdvice } from '../committee/advice.actions.ts';
import { outcomeNames } from '../committee/advice.messages.ts';
import { advisedAtMeeting, takesOutsideAdvice } from '../committee/advice.queries.ts';
import { proposeCandidature } from '../committee/proposal.actions.ts';
import { actionInput } from '../examination/access.page.ts';
import { candidatureIdentities } from '../jury/identities.queries.ts';
import { placeDossier } from '../jury/sessions.actions.ts';
import { lastJuryOf, listSessions, sessionDossiers } from '../jury/sessions.queries.ts';
import { selectionWords } from './messages.ts';
import type { Done, Ready, Step } from './step.page.ts';

/** Keeps the SIRENs and territories already known, and asks for no skill. */
async function place({ ctx, viewer }: Visit, { id, slug }: Candidature, session: string): Done {
  const { sirens = [], territories = [] } = (await candidatureIdentities(ctx, [id])).get(id) ?? {};
  return placeDossier(ctx, viewer, { session, candidature: slug, sirens, territories, needs: [] });
}

export async function proposalStep(visit: Visit, selected: readonly Candidature[]): Promise<Step> {
  const { ctx, viewer, lang, url } = visit;
  const w = inLang(selectionWords, lang);
  const placed = new Set((await sessionDossiers(ctx, null)).map((one) => one.slug));
  const closed = await sessionConflicts(ctx, viewer);
  const choices = (await listSessions(ctx))
    .filter((one) => !closed.has(one.slug) && selected.some(({ standing }) => standing === one.standing))
    .map((one) => ({ value: one.slug, label: one.title[lang] }));
  const ready = new Map<string, Ready>();
  const withRequests: Candidature[] = [];
  for (const candidature of selected) {
    const { id, slug, state } = candidature;
    const isProposed = state === 'proposed';
    if (isProposed ? placed.has(slug) : !eventsFor('programme_office', state).includes('proposed')) continue;
    if (!isProposed && (await fileNow(ctx, slug))?.open) withRequests.push(candidature);
    const seen = String(await lastDeposit(ctx, id));
    const take: Ready['take'] = async (joined, { form, once }) => {
      const session = form.text('session');
      if (session === '' && isProposed) return refuse('SESSION_REQUIRED');
      if (session !== '' && !choices.some((one) => one.value === session))
        return refuse({ field: 'session', code: 'NOT_OFFERED' });
      const input = { ...actionInput(joined, once), slug, seen };
      const proposed = isProposed ? ok(null) : await proposeCandidature(joined.ctx, viewer, input);
      return proposed.ok && session !== '' ? place(joined, candidature, session) : proposed;
    };
    ready.set(slug, { version: `${state} ${seen}`, take });
  }
  return {
    visit,
    ready,
    page: {
      lead: w.proposalLead,
      mails: async () => ({ ...(await toTeams(ctx, selected)), atMost: true }),
      intro: withRequests.length > 0 && (
        <Notice kind="warning" text={w.openRequests}>
          <ul>
            {withRequests.map(({ slug, title }) => (
              <li key={slug}>
                <a href={visit.href(`/instruction/${slug}/demandes`)}>{title[lang]}</a>
              </li>
            ))}
          </ul>
        </Notice>
      ),
      values: { session: url.searchParams.get('seance') },
      questions: [
        {
          kind: 'choice',
          name: 'session',
          label: w.session,
          hint: w.sessionHint,
          prompt: w.noSession,
          optional: true,
          choices,
        },
      ],
    },
  };
}

export async function adviceStep(visit: Visit, selected: readonly Candidature[]): Promise<Step> {
  const { ctx, viewer, lang } = visit;
  const [w, advice] = [inLang(selectionWords, lang), inLang(outsideAdviceWords, lang)];
  const closed = await sessionConflicts(ctx, viewer);
  const rows: { title: string; heldOn: string; outcome: string; synthesis: string }[] = [];
  const ready = new Map<string, Ready>();
  for (const { id, slug, title } of selected) {
    const advised = await advisedAtMeeting(ctx, id);
    if (!advised || !(await takesOutsideAdvice(ctx, slug))) continue;
    if (closed.has((await lastJuryOf(ctx, id))?.slug ?? '')) continue;
    rows.push({ ...advised, title: title[lang] });
    const take: Ready['take'] = async (joined, sent) => {
      const synthesis = advised.synthesis || sent.form.text('synthesis');
      if (synthesis === '') return refuse('ADVICE_REASONS_REQUIRED');
      const form = formOf(new URLSearchParams({ ...sent.form.values, ...advised, synthesis }));
      return recordOutsideAdvice(joined.ctx, viewer, slug, { ...sent, form });
    };
    ready.set(slug, { version: JSON.stringify(advised), take });
  }
  const outcomes: Readonly<Record<string, string>> = inLang(outcomeNames, lang);
  const intro = (
    <DataTable
      caption={advice.title}
      hideCaption
      rows={rows}
      columns={[
        { head: instructionWords.file[lang], cell: (row) => row.title },
        { head: advice.heldOn, cell: (row) => formatPartialDate(row.heldOn, lang) },
        { head: advice.outcome, cell: (row) => outcomes[row.outcome] },
        { head: advice.synthesis, text: true, cell: (row) => <TypedText text={row.synthesis || '–'} /> },
      ]}
    />
  );
  const reasons = {
    kind: 'long',
    name: 'synthesis',
    label: w.commonReasons,
    hint: advice.synthesisHint,
  } as const;
  return {
    visit,
    ready,
    page: {
      lead: w.adviceLead,
      intro,
      values: { minutes: advice.recordReference },
      questions: [
        ...(rows.some((row) => row.synthesis === '') ? [reasons] : []),
        { kind: 'text', name: 'minutes', label: advice.minutes },
        { kind: 'tick', name: 'attest', label: advice.attest },
      ],
    },
  };
}
