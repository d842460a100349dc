import { inLang } from '#kit/base/i18n.ts';
import type { Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { TypedText } from '#kit/ui/typed-text.tsx';
import type { JsonObject } from '../model/draft-field.rules.ts';
import { callFields } from './call-fields.rules.ts';
import { callFileOf } from './call-file.rules.ts';
import { callDifferences, type Difference } from './difference.rules.ts';
import { draftCallWords } from './editor.messages.ts';
import { callWords } from './messages.ts';
import type { Call } from './queries.ts';

type DifferenceTableProps = {
  readonly visit: Visit;
  readonly title: string;
  readonly sides: readonly [was: string, now: string];
  readonly differences: readonly Difference[];
};

/** What reads otherwise in two versions, one line for each thing. */
export function DifferenceTable({ visit, title, sides, differences }: DifferenceTableProps) {
  const { lang } = visit;
  const w = inLang(draftCallWords, lang);
  return (
    <DataTable
      caption={title}
      hideCaption
      scroll
      rows={differences}
      columns={[
        { head: w.where, cell: (one) => one.where[lang] },
        {
          head: sides[0],
          cell: (one) => (one.was === null ? <em>{w.absent}</em> : <TypedText text={one.was[lang]} />),
        },
        {
          head: sides[1],
          cell: (one) => (one.now === null ? <em>{w.gone}</em> : <TypedText text={one.now[lang]} />),
        },
      ]}
    />
  );
}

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
  const differences = was && now ? callDifferences(callFields, { was, now, files: [was, now] }) : [];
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
