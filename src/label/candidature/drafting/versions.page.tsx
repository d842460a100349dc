import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { formatInstant } from '#kit/dates/instant.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { page } from '#kit/ui/page.tsx';
import { personName } from '#people/public.ts';
import { dossierWords } from '../../core/dossier.messages.ts';
import { textDifference } from '../../core/text-difference.rules.ts';
import { WordDifference } from '../../core/word-difference.component.tsx';
import { mayStillChange } from '../../model/support-window.rules.ts';
import { saveAnswer } from '../dossier/answers/actions.ts';
import { limitRefusals } from '../dossier/answers/messages.ts';
import { draftImages } from '../dossier/answers/rules.ts';
import { AnswerText } from '../dossier/answers/text.component.tsx';
import { findAnswer, findRevision, type SavedAnswer } from '../dossier/draft.queries.ts';
import { withEmbeds } from '../dossier/embeds/resolve.queries.ts';
import { type OwnQuestion, ownQuestion, questionCrumbs } from '../dossier/writing/access.page.ts';
import { writingWords } from '../dossier/writing/messages.ts';
import { versionWords } from './messages.ts';
import { listRevisions } from './versions.queries.ts';
import { groupRevisions, type Revision } from './versions.rules.ts';

/** GET /candidatures/:slug/dossier/questions/:key/versions */
export const showVersions: Screen = async (visit) => {
  const { ctx, lang } = visit;
  const w = inLang(versionWords, lang);
  const own = await ownQuestion(visit);
  const versions = groupRevisions(await listRevisions(ctx, own.candidature.id, own.question.key));
  const names = await personName(ctx, [...new Set(versions.map((one) => one.editedBy))]);
  const link = ({ version, editedAt }: Revision): VNode => (
    <a href={visit.href(`${own.path}/versions/${version}`)}>{formatInstant(editedAt, lang)}</a>
  );
  return page(visit, {
    title: writingWords.versions[lang],
    crumbs: questionCrumbs(lang, own),
    heading: { lead: own.question.ask[lang] },
    body: (
      <DataTable
        caption={writingWords.versions[lang]}
        hideCaption
        empty={w.none}
        rows={versions}
        columns={[
          {
            head: w.savedAt,
            cell: (one) => (
              <>
                {link(one)} {one === versions[0] && <span class="badge">{w.current}</span>}
              </>
            ),
          },
          { head: w.author, cell: (one) => names.get(one.editedBy) ?? writingWords.erased[lang] },
          versions.some((one) => one.earlier.length > 0) && {
            head: w.between,
            cell: ({ earlier }) =>
              earlier.length > 0 && (
                <details>
                  <summary>{w.saves(earlier.length)}</summary>
                  <ul class="stack" data-gap="small">
                    {earlier.map((one) => (
                      <li key={one.version}>{link(one)}</li>
                    ))}
                  </ul>
                </details>
              ),
          },
        ]}
      />
    ),
  });
};

interface ShownVersion extends OwnQuestion {
  readonly revision: SavedAnswer;
  readonly current: SavedAnswer | null;
  readonly author: string;
}

async function loadVersion(visit: Visit): Promise<ShownVersion> {
  const { ctx, lang, params } = visit;
  const own = await ownQuestion(visit);
  const { candidature, question } = own;
  const stored = found(await findRevision(ctx, candidature.id, question.key, params['number'] ?? ''));
  const [revision = stored] = await withEmbeds(ctx, candidature, [stored]);
  const author =
    (await personName(ctx, [revision.editedBy])).get(revision.editedBy) ?? writingWords.erased[lang];
  return { ...own, revision, author, current: await findAnswer(ctx, candidature.id, question.key) };
}

function VersionText({ visit, shown }: { visit: Visit; shown: ShownVersion }): VNode {
  const { revision, current } = shown;
  const w = inLang(dossierWords, visit.lang);
  const parts = textDifference(revision.text, current?.text ?? '');
  return (
    <>
      <h2>{shown.question.ask[visit.lang]}</h2>
      {revision.text === '' ? (
        <p class="muted">{revision.blankReason === null ? w.emptyText : w.leftBlank(revision.blankReason)}</p>
      ) : (
        <AnswerText
          visit={visit}
          answer={revision}
          images={draftImages(shown.candidature.slug)}
          topHeading={3}
        />
      )}
      {parts.some((one) => one.kind !== 'same') && (
        <details>
          <summary>{versionWords.changes[visit.lang]}</summary>
          <WordDifference visit={visit} parts={parts} />
        </details>
      )}
    </>
  );
}

/** /candidatures/:slug/dossier/questions/:key/versions/:number: reads a version, and saves it again as the latest. */
export const versionForm: ActScreens = fieldScreens({
  load: loadVersion,
  reloads: true,
  fields: { version: ask.version() },
  page: (visit, shown) => {
    const { lang } = visit;
    const w = inLang(versionWords, lang);
    const { revision, current, candidature, path } = shown;
    const closed = mayStillChange(candidature.state) ? null : dossierWords.closed[lang];
    return {
      title: w.title(formatInstant(revision.editedAt, lang)),
      lead: shown.author,
      crumbs: [
        ...questionCrumbs(lang, shown),
        { path: `${path}/versions`, label: writingWords.versions[lang] },
      ],
      before: <VersionText visit={visit} shown={shown} />,
      closed,
      instead: revision.version === current?.version && <p class="muted">{w.current}</p>,
      hidden: { version: String(current?.version ?? 0) },
      intro: w.restoreMeans,
      button: w.restore,
    };
  },
  act: ({ ctx, viewer }, { candidature: { slug }, revision }, { values: { version } }) =>
    saveAnswer(ctx, viewer, { ...revision, slug, readiness: 'in_progress', version }),
  refusals: { ...limitRefusals, STALE: versionWords.STALE, DRAFT_CLOSED: dossierWords.DRAFT_CLOSED },
  next: (_done, _visit, { path }) => path,
});
