import type { VNode } from 'preact';
import { DifferenceTable, formDifferences } from '#intake/parts.tsx';
import { formatDay } from '#kit/dates/instant.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { juryAnswers } from '#kit/questionnaire/reading/for-jury.ts';
import { answerDifferences } from '#kit/questionnaire/reading/shown.ts';
import { statementValues } from '../applications/forms.rules.ts';
import type { Reading } from '../applications/list.component.tsx';
import { applicationsById } from '../applications/queries.ts';
import { requestField } from '../applications/request-fields.component.ts';
import { versionWords } from '../calls/messages.ts';
import { juryQuestions } from '../committee/files.component.ts';
import { questionnaireOf } from '../model/questionnaire.rules.ts';
import { exchangeWords } from './messages.ts';
import { type Correction, correctionsOf } from './queries.ts';

export function Corrections({
  visit,
  application,
  corrections,
}: Pick<Reading, 'visit' | 'application'> & { readonly corrections: readonly Correction[] }): VNode | null {
  if (corrections.length === 0) return null;
  const { lang } = visit;
  const { call, filedOn: today, organisationId } = application;
  const statements = requestField(call, { lang, today, organisationId, filling: null });
  const questions = statements.parts.questions('', lang);
  return (
    <section id="corrections" class="stack">
      <h2>{exchangeWords.corrections[lang]}</h2>
      {corrections.toReversed().map(({ version, previous, content, at }) => {
        const title = versionWords.versionOn[lang](version, formatDay(at, lang));
        const differences = [
          ...formDifferences(questions, statementValues(previous), statementValues(content), lang),
          ...answerDifferences(questionnaireOf(application.call.rules), previous.replies, content.replies),
        ];
        return (
          <div key={version} id={`version-${version}`}>
            <h3>{title}</h3>
            {content.lapsedTerms && <p>{exchangeWords.termsLapsed[lang]}</p>}
            <DifferenceTable visit={visit} title={title} differences={differences} />
          </div>
        );
      })}
    </section>
  );
}

/** For a juror: the corrections after `since`, without what is hidden from the jury or anything of the proposed terms. */
export async function laterCorrections(visit: Visit, id: string, since: Date): Promise<VNode> {
  const application = found((await applicationsById(visit.ctx, [id]))[0]);
  const questions = juryQuestions(application);
  const corrections = (await correctionsOf(visit.ctx, id))
    .filter(({ at }) => at > since)
    .map(({ previous, content: { lapsedTerms: _, ...content }, ...one }) => ({
      ...one,
      previous: { ...previous, replies: juryAnswers(questions, previous.replies) },
      content: { ...content, replies: juryAnswers(questions, content.replies) },
    }));
  return <Corrections visit={visit} application={application} corrections={corrections} />;
}
