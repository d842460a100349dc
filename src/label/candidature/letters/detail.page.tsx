import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { isId } from '#kit/base/ids.ts';
import { may } from '#kit/context/viewer.ts';
import { fieldForm, hiddenField } from '#kit/fields/field-form.ts';
import type { DeclaredForm } from '#kit/forms/declare-form.tsx';
import { found, Stop } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { examinerPermissions, supportPermissions } from '../../core/permissions.ts';
import { knownCandidature } from '../candidatures/access.page.ts';
import { filedLetters } from '../candidatures/locks.queries.ts';
import { publicCrumbs } from '../candidatures/navigation.component.tsx';
import type { Candidature } from '../candidatures/queries.ts';
import { letterCrumbs, type ManagedLetter, managedLetter } from './access.page.ts';
import { teamCopies } from './copies/page.ts';
import { addedByTexts } from './files/added-by.component.ts';
import { eraseSignatory } from './files/erasure.actions.ts';
import { erasureWords, fileWords } from './files/messages.ts';
import { letterPdf } from './files/page.tsx';
import { teamMayReplace } from './files/rules.ts';
import { LetterProof, LetterSheet } from './letter.component.tsx';
import { listingWords } from './listing.messages.ts';
import { teamListing } from './listing.page.ts';
import { letterWords } from './messages.ts';
import { lettersPath } from './paths.rules.ts';
import { letterVersions, type SignedLetter } from './queries.ts';
import { copyAddress } from './requests/rules.ts';
import { unreachableSignatories } from './signatory.queries.ts';
import { letterSigningWords } from './signing.messages.ts';
import { consentOf } from './supporters/rules.ts';

interface Readable {
  readonly candidature: Candidature;
  readonly ours: boolean;
  readonly current: SignedLetter;
  readonly earlier: readonly SignedLetter[];
}

/** Every version for the team; what was filed, for those who examine. */
async function readable(visit: Visit): Promise<Readable> {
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
  return { candidature, ours, current, earlier };
}

export const downloadLetter: Screen = async (visit) => {
  const { current, earlier } = await readable(visit);
  return letterPdf(visit, earlier.find(({ id }) => id === visit.params['id']) ?? current);
};

/** One signatory of a letter. `letter` is a version that they signed, and `isFiled` is true if any of theirs is. */
type Erasable = Pick<ManagedLetter, 'path' | 'letter' | 'isFiled'>;

async function erasableSignatories({ ctx }: Visit, { path, letter }: ManagedLetter): Promise<Erasable[]> {
  const versions = await letterVersions(ctx, letter.invitationId);
  const filed = await filedLetters(ctx.db, letter.candidatureId);
  return (await unreachableSignatories(ctx, letter.invitationId)).map(({ letterIds }) => ({
    path,
    letter: found(versions.find(({ id }) => letterIds.includes(id))),
    isFiled: letterIds.some((id) => filed.has(id)),
  }));
}

export const signatoryErasure: DeclaredForm<Erasable> = fieldForm({
  load: async (visit): Promise<Erasable> => {
    const managed = await managedLetter(visit);
    const id = (await hiddenField(visit, 'signed')) || managed.letter.id;
    const letter = found((await letterVersions(visit.ctx, managed.letter.id)).find((one) => one.id === id));
    // A form sent twice finds the name already erased.
    if (letter.signatoryName === null) return { ...managed, letter };
    return found((await erasableSignatories(visit, managed)).find((one) => one.letter.id === id));
  },
  form: ({ lang }, { path, letter, isFiled }) => ({
    path: `${path}/effacement`,
    hidden: { signed: letter.id },
    folded: fileWords.erase[lang](letter.signatoryName ?? ''),
    intro: `${erasureWords[isFiled ? 'filed' : 'unfiled'][lang]} ${fileWords.eraseMeans[lang]}`,
    button: { label: fileWords.eraseNow[lang], kind: 'danger' },
  }),
  act: ({ ctx }, { letter }) => eraseSignatory(ctx, letter, letter.id),
  refusals: {},
  back: (_, { path }) => path,
});

function TeamForms({ visit, managed }: { visit: Visit; managed: ManagedLetter }): VNode {
  const w = inLang(listingWords, visit.lang);
  const { request } = managed;
  const isRefused = consentOf({ ...request, teamLists: null }) === 'refused';
  return (
    <>
      {isRefused && (
        <p>
          {w.unlisted} {w.refused}
        </p>
      )}
      {!isRefused && request.state === 'signed' && <teamListing.Form visit={visit} thing={managed} />}
    </>
  );
}

/** GET /candidatures/:slug/dossier/lettres/:id: a signed letter, whole, with its earlier versions. */
export const showLetter: Screen = async (visit) => {
  const { candidature, ours, current, earlier } = await readable(visit);
  const { slug } = candidature;
  const managed = ours ? await managedLetter(visit) : null;
  const erasable = managed ? await erasableSignatories(visit, managed) : [];
  const addedBy = await addedByTexts(visit, candidature.id, [current, ...earlier]);
  const sheet = (letter: SignedLetter): VNode => (
    <>
      <LetterSheet visit={visit} letter={letter} folder={`${lettersPath(slug)}/${letter.id}`} />
      {letter.addedBy && <p>{addedBy(letter)}.</p>}
    </>
  );
  const w = inLang(letterSigningWords, visit.lang);
  const { title } = inLang(letterWords, visit.lang);
  return page(visit, {
    title: current.structureName,
    crumbs: ours ? letterCrumbs(visit, candidature) : publicCrumbs(visit.lang, slug, candidature.title),
    headers: { 'cache-control': 'private, no-store' },
    heading: { kicker: title },
    actions: [
      managed?.request.state === 'signed' &&
        teamMayReplace(current) && { path: `${managed.path}/pdf`, label: fileWords.correct[visit.lang] },
    ],
    body: (
      <>
        {sheet(current)}
        {!candidature.isExternal && (
          <p>
            {current.publication === 'published' && managed?.request.consent !== 'refused'
              ? w.willPublish
              : w.wontPublish}
          </p>
        )}
        <LetterProof visit={visit} letter={current} />
        {current.hashHolds === 'no' && <Notice kind="error" text={w.hashBroken} />}
        {managed && <TeamForms visit={visit} managed={managed} />}
        {managed && copyAddress(managed.request) && visit.site.mail !== 'none' && (
          <teamCopies.Form
            visit={visit}
            thing={{ candidature, letters: [managed.request], only: managed.request }}
          />
        )}
        {erasable.map((one) => (
          <signatoryErasure.Form key={one.letter.id} visit={visit} thing={one} />
        ))}
        {earlier.length > 0 && (
          <section class="stack">
            <h2>{w.earlier}</h2>
            {earlier.map((letter) => (
              <details key={letter.id}>
                <summary>
                  {w.version} {letter.version}
                </summary>
                {sheet(letter)}
                <LetterProof visit={visit} letter={letter} />
              </details>
            ))}
          </section>
        )}
      </>
    ),
  });
};
