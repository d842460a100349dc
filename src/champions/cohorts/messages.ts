import { de } from '#kit/base/grammar.ts';
import { selectionWords } from '../selection/messages.ts';

export const cohortWords = {
  ...selectionWords,
  cohort: { fr: 'Palmarès', en: 'Cohort' },
  published: { fr: 'Palmarès publiés', en: 'Published cohorts' },
  noCohort: { fr: 'Aucun palmarès n’est publié.', en: 'No cohort has been published.' },
  publisher: { fr: 'Publiée par', en: 'Published by' },
  publishedOn: { fr: 'Publiée le', en: 'Published on' },
  teamChoice: {
    fr: (owner: string) =>
      `Ces entreprises sont le choix de l’équipe ${de(owner)}. Elles ne sont pas issues d’un classement.`,
    en: (owner: string) => `The ${owner} team picked these companies. They do not come from a ranking.`,
  },
  checkLead: {
    fr: 'Vérifiez ces entreprises. Une fois publiée, leur liste ne change plus, mais leurs pages restent modifiables.',
    en: 'Check these companies. Once published, the list cannot change, but their pages can still be edited.',
  },
  whatIsPublic: { fr: 'Ce qui devient public', en: 'What becomes public' },
  editList: { fr: 'Modifier la liste', en: 'Change the list' },
  tiedLeftOut: {
    fr: (count: number) =>
      `Ex æquo à la dernière place, et non retenues : ${count}. Cliquez sur un nom pour décider vous-même.`,
    en: (count: number) =>
      `Tied for the last place, and not selected: ${count}. Click a name to decide yourself.`,
  },
  confidentialPlaces: {
    fr: (count: number) =>
      `Entreprises retenues sur un chiffre confidentiel : ${count}. Le chiffre ne sera pas publié, mais la sélection peut en faire deviner l’ordre de grandeur. Cliquez sur un nom pour écarter l’entreprise.`,
    en: (count: number) =>
      `Companies selected on a confidential figure: ${count}. The figure will not be published, but readers may estimate it from the selection. Click a name to leave the company out.`,
  },
  message: { fr: 'Votre mot dans le courriel du badge', en: 'Your words in the badge email' },
  selectedContacts: {
    fr: 'chaque entreprise retenue qui a un contact',
    en: 'each selected company that has a contact',
  },
  announce: { fr: 'Annoncer ces champions', en: 'Announce these champions' },
  writeNews: { fr: 'Relire l’actualité préparée', en: 'Review the news draft' },
  newsPublished: { fr: 'Voir l’actualité publiée', en: 'See the published news' },
  picturesAndBadges: { fr: 'Images et badges à leur envoyer', en: 'Pictures and badges to send them' },
  invite: { fr: 'Inviter dans leur espace', en: 'Invite to their company page' },
  takeAbroad: { fr: 'Les ajouter à une mission', en: 'Add them to a mission' },
  publishLead: {
    fr: 'Les règles, le nombre et les noms des entreprises retenues deviennent publics et ne sont plus modifiables. Leurs chiffres non confidentiels s’affichent sur le site. Pour chacune, le public lit sa catégorie ou, si c’est un choix de l’équipe, le motif que vous avez saisi. Le détail des évaluations et les motifs des entreprises écartées, non retenues ou en suspens ne sont pas publics : chaque entreprise peut lire les siens avec son lien personnel.',
    en: 'The rules become public, along with the number and names of the selected companies. None of these can be changed afterwards. The companies’ non-confidential figures appear on the site. For each one, the public sees its category or, if the team picked it, the reason that you entered. Detailed evaluations, and the reasons for companies that are set aside, not selected or pending, are not public: each company can read its own through its personal link.',
  },
  undecidedLeftOut: {
    fr: 'Entreprises en suspens (il manque une donnée pour les classer ou les départager), qui ne seront pas retenues : ',
    en: 'Pending companies (data is missing to rank them or to break a tie), which will not be selected: ',
  },
  members: { fr: 'Entreprises retenues', en: 'Selected companies' },
  winners: { fr: 'Lauréats', en: 'Winners' },
  winnersOf: {
    fr: 'Ces entreprises sont les lauréates de l’appel',
    en: 'These companies are the winners of the call',
  },
  winnersNote: {
    fr: 'La liste est tenue à jour des désistements et des remplacements.',
    en: 'The list is updated when a company gives up its place or replaces another.',
  },
  membersNote: { fr: 'Par ordre alphabétique.', en: 'In alphabetical order.' },
  archived: { fr: 'N’est plus dans l’annuaire', en: 'No longer in the directory' },
  merged: {
    fr: (count: number) =>
      `Organisations en double fusionnées depuis la publication : ${count}. Chaque entreprise apparaît une fois.`,
    en: (count: number) =>
      `Duplicate organisations merged since publication: ${count}. Each company appears once.`,
  },
  changes: { fr: 'Entrées et sorties', en: 'Companies added and removed' },
  comparedWith: { fr: 'Par rapport au palmarès précédent : ', en: 'Compared with the previous cohort: ' },
  entered: { fr: 'Entrées', en: 'Added' },
  left: { fr: 'Sorties', en: 'Removed' },
  sameMembers: { fr: 'Les entreprises sont les mêmes.', en: 'The companies are the same.' },
  figure: { fr: 'Chiffre à citer dans une candidature', en: 'Figure to cite in an application' },
  figureLink: { fr: 'Définition, périmètre et source', en: 'Definition, scope and source' },
  citeHint: {
    fr: 'Pour citer ce chiffre, ouvrez un indicateur de votre candidature et choisissez-le parmi les chiffres du territoire.',
    en: 'To cite this figure, open an indicator in your application and choose it from the territory’s figures.',
  },
  candidatures: { fr: 'Candidatures', en: 'Applications' },
  credentials: { fr: 'Attestations des entreprises', en: 'Company certificates' },
  onSite: { fr: 'Voir sur le site', en: 'View on the site' },
  publicPage: { fr: 'Page publique et règles', en: 'Public page and rules' },
  openSelection: { fr: 'Ouvrir la sélection', en: 'Open the selection' },
  openCohort: { fr: 'Voir le palmarès', en: 'View the cohort' },
  notPublished: { fr: 'Non publiée', en: 'Not published' },
  changedSince: { fr: 'Règles modifiées depuis la publication', en: 'Rules changed since publication' },
  frozenNote: {
    fr: 'Le rang et les chiffres sont ceux du jour de la publication. Ce classement n’est pas public.',
    en: 'Ranks and figures are those of the day of publication. This ranking is not public.',
  },
  recompute: { fr: 'Recalculer', en: 'Recalculate' },
  recomputeLead: {
    fr: 'Le résultat est recalculé avec les règles et les données enregistrées à la publication. Ces données ne sont pas publiées, car certaines peuvent être confidentielles.',
    en: 'The result is recalculated from the rules and data saved at publication. This data is not published, as some of it may be confidential.',
  },
  sameResult: {
    fr: 'Le résultat est identique à la liste publiée.',
    en: 'The result matches the published list.',
  },
  otherResult: {
    fr: 'Le résultat est différent de la liste publiée.',
    en: 'The result does not match the published list.',
  },
  sameHash: {
    fr: 'Les règles, les données et la liste correspondent au code de contrôle publié.',
    en: 'The rules, data and list match the published check code.',
  },
  otherHash: {
    fr: 'Les règles, les données ou la liste ont été altérées : le code de contrôle diffère.',
    en: 'The rules, data or list were altered: the check code is different.',
  },
  formulas: { fr: 'Version des formules', en: 'Formula version' },
  withdrawCohort: { fr: 'Retirer le palmarès', en: 'Withdraw the cohort' },
  withdrawLead: {
    fr: 'Le palmarès et son chiffre ne seront plus publiés. Sa page affichera le motif du retrait.',
    en: 'The cohort and its figure will no longer be published. Its page will show the reason.',
  },
  withdrawn: { fr: 'Palmarès retiré', en: 'Cohort withdrawn' },
  yourResult: { fr: 'Votre résultat dans les sélections', en: 'Your selection results' },
  yourResultLead: {
    fr: 'Votre évaluation à la date de publication. Les chiffres confidentiels sont masqués, même pour vous.',
    en: 'Your evaluation on the publication date. Confidential figures are hidden here, even from you.',
  },
  publicResultLead: {
    fr: 'Résultat de cette entreprise dans le palmarès publié.',
    en: 'This company’s result in the published cohort.',
  },
  admittedBy: {
    fr: 'Cette entreprise est retenue. Catégorie : ',
    en: 'This company is selected. Category: ',
  },
  notAdmitted: {
    fr: 'Cette entreprise ne figure pas parmi les entreprises retenues.',
    en: 'This company is not among the selected companies.',
  },
  askConfirmation: {
    fr: 'Le détail de l’évaluation est réservé à l’entreprise. Contactez l’équipe du territoire pour qu’elle confirme votre adresse, puis rouvrez ce lien. Le lien expire dès que vous envoyez une correction de la page.',
    en: 'Only the company can see the details of the evaluation. Ask the territory’s team to confirm your e-mail address, then open this link again. The link expires once you send a correction to the page.',
  },
  currentLead: {
    fr: 'Évaluation d’après les règles et les données actuelles.',
    en: 'Evaluation based on the current rules and data.',
  },
  frozenLead: {
    fr: 'Évaluation à la date de publication. L’entreprise voit les mêmes informations.',
    en: 'Evaluation on the publication date. The company sees the same information.',
  },
  currentResult: { fr: 'Voir le résultat actuel', en: 'See the current result' },
  resultIn: { fr: 'Résultat dans chaque palmarès', en: 'Result in each cohort' },
  notExamined: {
    fr: 'Cette entreprise n’a pas été examinée pour ce palmarès.',
    en: 'This company was not examined for this cohort.',
  },
  backToProfile: { fr: 'Corriger votre page', en: 'Correct your page' },
} as const;
