import type { ComponentChildren } from 'preact';
import type { Visit } from '../http/visit.ts';
import { Notice } from '../ui/notice.tsx';
import { type Crumb, type PageOptions, page } from '../ui/page.tsx';
import { reportedFaults } from './answers.ts';
import { ChoicesForm, type ChoicesFormProps } from './choices-form.tsx';
import { choiceWords } from './messages.ts';
import { openQuestions } from './open-questions.ts';
import { hasColumns } from './review.ts';

interface ChoicesPage extends ChoicesFormProps, Pick<PageOptions, 'actions'> {
  readonly title?: string | undefined;
  readonly kicker: string;
  readonly crumbs: readonly Crumb[];
  /** About the file. */
  readonly notes?: ComponentChildren;
  readonly after?: ComponentChildren;
}

/** The page on which a file's questions are answered and its columns are chosen. */
export function choicesPage(visit: Visit, shown: ChoicesPage): Response {
  const faults = reportedFaults(shown.faults, shown.sent);
  const status = visit.request.method === 'POST' && faults.length > 0 ? 422 : 200;
  const headers = { 'cache-control': 'private, no-store' };
  if (status === 422 && visit.request.headers.get('accept')?.startsWith('application/json'))
    return Response.json({ questions: openQuestions(shown.review, faults, visit.lang) }, { status, headers });
  const hasNewQuestions = hasColumns(shown.sent) && faults.length < shown.faults.length;
  return page(visit, {
    title: shown.title ?? choiceWords.title[visit.lang],
    heading: { kicker: shown.kicker },
    status,
    crumbs: shown.crumbs,
    actions: shown.actions,
    headers,
    body: (
      <>
        {shown.notes}
        {hasNewQuestions && <Notice kind="info" role="status" text={choiceWords.newQuestions[visit.lang]} />}
        <ChoicesForm {...shown} faults={faults} visit={visit} />
        {shown.after}
      </>
    ),
  });
}
