import type { Role } from '#kit/context/viewer.ts';
import type { Tool } from '#kit/http/workspace.ts';
import { dossierNavWords as w } from '../../core/dossier.messages.ts';
import type { Candidature } from '../candidatures/queries.ts';
import { isWriterPage } from '../candidatures/writer-pages.rules.ts';
import { fileWords } from '../letters/files/messages.ts';
import { modelWords } from '../letters/model/messages.ts';

const steps = [
  ['', w.overview, 'candidature label rédiger question'],
  ['/lecture', w.wholeDraft, 'relire imprimer pdf docx word proofread print'],
  ['/word', w.word, 'docx corrections relecture upload'],
  ['/pieces', w.pieces, 'joindre annexe attach'],
  ['/gouvernance', w.governance, 'board'],
  ['/equipe', w.people, 'inviter rédacteur relecteur writer reader'],
  ['/responsables', w.owners, 'attribuer responsable owner'],
  ['/lettres', w.letters, 'demander solliciter relancer signataire ask remind signatory'],
  ['/lettres/ajout', fileWords.add, 'soutien téléverser scan support upload'],
  ['/lettres/modele', modelWords.title, 'template'],
  ['/annonce', w.publicPage, 'annoncer publier partager soutenir candidature hashtag announce publish share'],
  ['/engagements', w.commitments, 'promesse pledge'],
  ['/notes', w.councilNote, 'explicative synthèse projet délibération vote élus draft resolution'],
  ['/deliberations', w.vote, 'vote conseil métropole élu'],
  ['/verification', w.sending, 'candidature dépôt manque limite missing deadline'],
] as const;

/** The steps of a draft that the search offers to this role. */
export function searchedSteps({ slug, title }: Candidature, role: Role): Tool[] {
  return steps
    .map(
      ([page, label, words]): Tool => ({
        kind: 'searched',
        path: `/candidatures/${slug}/dossier${page}`,
        label,
        place: title,
        words: `dossier ${words}`,
      }),
    )
    .filter(({ path }) => role !== 'territory_writer' || isWriterPage(path));
}
