import type { VNode } from 'preact';
import type { Piece } from '#evidence/public.ts';
import { DifferenceTable, formDifferences } from '#intake/parts.tsx';
import { inLang, untranslated } from '#kit/base/i18n.ts';
import { formatDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { markdownHtml } from '#kit/formats/markdown.ts';
import type { Visit } from '#kit/http/visit.ts';
import { questionnaireDifferences } from '#kit/questionnaire/summary.ts';
import { Fact } from '#kit/ui/fact.tsx';
import { TypedText } from '#kit/ui/typed-text.tsx';
import type { Call } from '../model/call.rules.ts';
import { callPath, versionPath } from '../model/paths.rules.ts';
import { questionnaireOf } from '../model/questionnaire.rules.ts';
import { lastDaySaid, preparationOf } from './call.component.tsx';
import { callValues } from './form.rules.ts';
import { callWords, purposeNames, versionWords } from './messages.ts';
import { ownFieldsOf } from './own-fields.messages.ts';
import { callQuestions } from './questions.component.ts';

interface Props {
  readonly visit: Visit;
  readonly call: Call;
}

/** What somebody who discovers the call reads first. */
export function CallSummary({ visit, call }: Props): VNode {
  const { lang } = visit;
  const w = inLang(callWords, lang);
  const { description, contact } = call.rules;
  return (
    <>
      {description && (
        <div
          class="prose"
          lang={untranslated(description, lang)}
          dangerouslySetInnerHTML={{ __html: markdownHtml(description[lang]) }}
        />
      )}
      <dl class="facts">
        <Fact term={w.purpose}>{purposeNames[call.purpose][lang]}</Fact>
        <Fact term={w.opensOn}>{formatPartialDate(call.opensOn, lang)}</Fact>
        <Fact term={w.closesOn}>
          {lastDaySaid(call, lang)}
          {call.closesOn !== null && !call.rules.closesAt && <p class="muted">{w.closingRule}</p>}
        </Fact>
        {contact && <Fact term={w.contact}>{contact}</Fact>}
        <Fact term={w.rulesFile}>
          <a href={visit.href(`${callPath(call)}/reglement.pdf?version=${call.version}`)} data-turbo="false">
            {w.downloadRules}
          </a>
        </Fact>
      </dl>
    </>
  );
}

export function Preparation({ visit: { lang }, call }: Props): VNode {
  return (
    <section>
      <h2>{callWords.prepare[lang]}</h2>
      <ul>
        {preparationOf(call, lang).map((one) => (
          <li key={one}>{one}</li>
        ))}
      </ul>
      <p>{callWords.howToApply[lang]}</p>
    </section>
  );
}

/** A new questionnaire makes more differences than a reader of the call wants to pass. */
const unfoldedMax = 8;

/** Each correction with its reason and what it changed, the latest first. */
export function CallHistory({
  visit,
  call,
  files,
}: Props & { readonly files: readonly Piece[] }): VNode | null {
  if (call.versions.length === 1) return null;
  const { lang } = visit;
  const w = inLang(callWords, lang);
  return (
    <section class="stack" id="versions">
      <h2>{w.versions}</h2>
      {call.versions.toReversed().map((one) => {
        const previous = call.versions[one.version - 2];
        const differences = previous
          ? [
              ...formDifferences(callQuestions(lang), callValues(previous), callValues(one), lang),
              ...questionnaireDifferences(
                questionnaireOf(previous.rules),
                questionnaireOf(one.rules),
                ownFieldsOf(one.rules),
              ),
            ]
          : [];
        const table = (
          <DifferenceTable
            visit={visit}
            title={versionWords.version[lang](one.version)}
            differences={differences}
          />
        );
        return (
          <div key={one.version} class="stack" data-gap="small">
            <h3>
              <a href={visit.href(versionPath(call, one.version))}>
                {versionWords.versionOn[lang](one.version, formatDay(one.publishedAt, lang))}
              </a>
            </h3>
            {one.reason && <TypedText text={one.reason} />}
            {previous && files.some((file) => file.slot === String(one.version)) && <p>{w.rulesReplaced}</p>}
            {differences.length > unfoldedMax ? (
              <details>
                <summary>{versionWords.changes[lang](differences.length)}</summary>
                {table}
              </details>
            ) : (
              table
            )}
          </div>
        );
      })}
    </section>
  );
}
