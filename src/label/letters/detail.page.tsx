import { inLang } from '#kit/base/i18n.ts';
import { isId } from '#kit/base/ids.ts';
import { may } from '#kit/context/viewer.ts';
import { Stop } from '#kit/http/stop.ts';
import type { Screen } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { knownCandidature } from '../candidatures/access.page.ts';
import { filedLetters } from '../candidatures/locks.queries.ts';
import { dossierFrame, publicCrumbs } from '../candidatures/navigation.component.tsx';
import { examinerPermissions, supportPermissions } from '../core/permissions.ts';
import { LetterProof, LetterSheet } from './letter.component.tsx';
import { lettersPath } from './list.page.tsx';
import { letterWords } from './messages.ts';
import { letterVersions } from './queries.ts';
import { letterSigningWords } from './signing.messages.ts';

/** GET /candidatures/:slug/dossier/lettres/:id: a signed letter, whole, with its earlier versions. For the team; what was filed, for those who examine. */
export const showLetter: Screen = async (visit) => {
  const slug = visit.params['slug'] ?? '';
  const id = visit.params['id'] ?? '';
  const candidature = await knownCandidature(visit);
  const ours = may(visit.viewer, supportPermissions, 'letter.manage', candidature.organisationId);
  if (!ours && !may(visit.viewer, examinerPermissions, 'deposit.read')) throw new Stop('NOT_FOUND');
  if (!isId(id)) throw new Stop('NOT_FOUND');
  const filed = await filedLetters(visit.ctx.db, candidature.id);
  const [current, ...earlier] = (await letterVersions(visit.ctx, id))
    .filter((letter) => letter.candidatureId === candidature.id)
    // Those who examine read what was filed, and nothing of the draft.
    .filter((letter) => ours || filed.has(letter.id));
  if (!current) throw new Stop('NOT_FOUND');
  const w = inLang(letterSigningWords, visit.lang);
  const { title } = inLang(letterWords, visit.lang);
  return page(visit, {
    title: current.structureName,
    crumbs: ours
      ? [...dossierFrame(visit.lang, candidature).crumbs, { path: lettersPath(slug), label: title }]
      : publicCrumbs(visit.lang, slug, candidature.title),
    headers: { 'cache-control': 'private, no-store' },
    heading: { kicker: title },
    body: (
      <>
        <LetterSheet visit={visit} letter={current} />
        {!candidature.isExternal && (
          <p>{current.publication === 'published' ? w.willPublish : w.wontPublish}</p>
        )}
        <LetterProof visit={visit} letter={current} />
        {current.hashHolds === 'no' && <Notice kind="error" text={w.hashBroken} />}
        {earlier.length > 0 && (
          <section class="stack">
            <h2>{w.earlier}</h2>
            {earlier.map((letter) => (
              <details key={letter.id}>
                <summary>
                  {w.version} {letter.version}
                </summary>
                <LetterSheet visit={visit} letter={letter} />
                <LetterProof visit={visit} letter={letter} />
              </details>
            ))}
          </section>
        )}
      </>
    ),
  });
};
