import { DifferenceTable } from '#intake/parts.tsx';
import { inLang } from '#kit/base/i18n.ts';
import type { Visit } from '#kit/http/visit.ts';
import { emptyQuestionnaire } from '#kit/questionnaire/definition.ts';
import { questionnaireDifferences } from '#kit/questionnaire/summary.ts';
import { Notice } from '#kit/ui/notice.tsx';
import type { JsonObject } from '../../model/draft-field.rules.ts';
import { callFields } from './call-fields.rules.ts';
import { callFileOf } from './call-file.rules.ts';
import { callDifferences } from './difference.rules.ts';
import { draftCallWords } from './editor.messages.ts';
import { callWords } from './messages.ts';
import type { Call } from './queries.ts';

type CallVersionsProps = {
  readonly visit: Visit;
  readonly call: Call;
  /** The version before, null for a first one. */
  readonly before: Call | null;
  /** The last version published. */
  readonly last: number;
};

/** What an erratum changes and for whom, then the difference itself, read from both versions; a version that was replaced says so. */
export function CallVersions({ visit, call, before, last }: CallVersionsProps) {
  const { lang } = visit;
  const [w, draft] = [inLang(callWords, lang), inLang(draftCallWords, lang)];
  const { slug, version, content } = call;
  const [was, now] = [before ?? call, call].map((one) => callFileOf(one) as JsonObject);
  const differences = [
    ...(was && now ? callDifferences(callFields, { was, now, files: [was, now] }) : []),
    ...questionnaireDifferences(
      (before ?? call).content.questionnaire ?? emptyQuestionnaire,
      content.questionnaire ?? emptyQuestionnaire,
    ),
  ];
  return (
    <>
      {version < last && (
        <Notice kind="warning">
          <p>
            {w.replaced(version)} <a href={visit.href(`/appels/${slug}`)}>{w.seeVersion(last)}</a>
          </p>
        </Notice>
      )}
      {content.effect && <Notice kind="info" title={w.effect} text={content.effect[lang]} />}
      {before && (
        <div class="stack">
          <h2 id="changes">{w.changes(before.version)}</h2>
          {differences.length === 0 ? (
            <p>{w.noChange}</p>
          ) : (
            <DifferenceTable
              {...{ visit, title: w.changes(before.version), sides: [draft.was, draft.now], differences }}
            />
          )}
          <p>
            <a href={visit.href(`/appels/${slug}?version=${before.version}`)}>
              {w.seeVersion(before.version)}
            </a>
          </p>
        </div>
      )}
    </>
  );
}
