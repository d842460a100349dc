import type { Said } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { type ActionKey, applicationPath, grantId, stepCount, suggestedLeader } from './rules.ts';

export const storyWords = {
  title: { fr: 'Une candidature en dix minutes', en: 'One application in ten minutes' },
  lead: {
    fr: 'Vous menez l’équipe de Grenoble, qui demande le label. Ce qui revient aux autres se fait d’un clic. Vous pouvez partir, puis reprendre.',
    en: 'You lead Grenoble’s team, which applies for the label. Other people’s part takes one click. You can leave and come back.',
  },
  bar: { fr: 'Parcours de l’exemple', en: 'The example’s story' },
  step: {
    fr: (step: number) => `Étape ${step} sur ${stepCount}`,
    en: (step: number) => `Step ${step} of ${stepCount}`,
  },
  preparing: { fr: 'Préparation…', en: 'Preparing…' },
  toForm: { fr: 'Aller à la tâche', en: 'Go to the task' },
  toTable: { fr: 'Ouvrir le tableau des entreprises', en: 'Open the table of companies' },
  table: {
    fr: 'Voici le tableau de votre équipe : les entreprises du territoire, tirées de vos listes. Totem y cherche vos arguments.',
    en: 'This is your team’s table: the territory’s companies, taken from your lists. Totem looks for your arguments in it.',
  },
  startAgain: { fr: 'Recommencer', en: 'Start again' },
  tooEarly: {
    fr: (name: string) => `Cette étape vient plus tard. Commencez par « ${name} ».`,
    en: (name: string) => `That step comes later. Begin with “${name}”.`,
  },
  skipped: {
    fr: 'La candidature a continué sans cette étape.',
    en: 'The application went on without this step.',
  },
  finished: { fr: 'Le parcours est terminé.', en: 'The story is complete.' },
  localTeam: {
    fr: 'L’équipe, son bâtiment et les engagements',
    en: 'The team, its building and the commitments',
  },
  ownFile: { fr: 'Importer votre propre tableur', en: 'Import your own spreadsheet' },
  otherRoles: { fr: 'Essayer les autres rôles', en: 'Try the other roles' },
  stopped: {
    fr: 'La candidature a été retirée ou refusée, ou son label a pris fin : le parcours s’arrête là.',
    en: 'The application was withdrawn or refused, or its label has ended, so the story stops here.',
  },
  absent: { fr: 'Ces données n’ont pas de parcours.', en: 'This data has no story.' },
  refused: {
    fr: (codes: string) =>
      `Cette étape n’a pas pu être préparée, car ses données ont changé hors du parcours (${codes}). Vous pouvez la faire vous-même, par « Entrer comme… ».`,
    en: (codes: string) =>
      `This step could not be prepared, because its records changed outside the story (${codes}). You can do it yourself, through “Enter as…”.`,
  },
  again: {
    fr: 'Pour le jouer depuis le début, démarrez Totem dans un nouveau dossier :',
    en: 'To play it from the beginning, start Totem in a new folder:',
  },
} as const;

export const steps: readonly { readonly title: Said; readonly summary: Said }[] = [
  {
    title: { fr: 'Pourquoi Grenoble', en: 'Why Grenoble' },
    summary: {
      fr: 'Partez du tableau des entreprises, retenez un des constats que Totem en tire, puis voyez votre site et le paysage des entreprises.',
      en: 'Start from the table of companies, keep one of the findings that Totem draws from it, then see your site and the landscape of companies.',
    },
  },
  {
    title: { fr: 'Le dossier', en: 'The application' },
    summary: {
      fr: 'Répondez à la question qui reste, puis lisez la première page du dossier.',
      en: 'Answer the one question left, then read the application’s first page.',
    },
  },
  {
    title: { fr: 'La présentation et le vote', en: 'The talk and the vote' },
    summary: {
      fr: 'Recevez une lettre de soutien, voyez les diapositives tirées du dossier, puis le vote du conseil de la métropole.',
      en: 'Get a letter of support, see the slides drawn from the application, then the metropolitan council’s vote.',
    },
  },
  {
    title: { fr: 'Le label', en: 'The label' },
    summary: {
      fr: 'Déposez le dossier. Un clic passe l’examen et la décision du ministère, et vous montre le label.',
      en: 'Submit the application. One click takes you past the examination and the ministry’s decision, to the label.',
    },
  },
  {
    title: { fr: 'Le fonds', en: 'The fund' },
    summary: {
      fr: 'Votre équipe a demandé une subvention pour un salon à Tokyo : recevez-la d’un clic.',
      en: 'Your team has applied for a grant for a trade show in Tokyo: get it in one click.',
    },
  },
  {
    title: { fr: 'La délégation', en: 'The delegation' },
    summary: { fr: 'Emmenez vos champions au salon.', en: 'Take your champions to the show.' },
  },
];

interface ActionWords {
  readonly button: Said;
  /** Only the team's own forms have these two: what to do there, then what it achieved. */
  readonly instruction?: Said;
  readonly saved?: Said;
  /** Follows the outcome. */
  readonly link?: Said & { readonly path: string };
  /** The button that opens the result. */
  readonly see: Said;
  /** What the result's page shows. */
  readonly outcome: (numbers: readonly number[]) => Said;
  /** One of `teamPaths`, shown after the result: its button, and what it shows. */
  readonly sequel?: { readonly open: string; readonly label: Said; readonly text: Said };
}

export const actionWords: Readonly<Record<ActionKey, ActionWords>> = {
  finding: {
    button: { fr: 'Voir les constats', en: 'See the findings' },
    instruction: {
      fr: 'Un constat est un argument tiré de vos données. Descendez à « Proposés », et retenez-en un.',
      en: 'A finding is an argument drawn from your data. Go down to “Proposed”, and keep one.',
    },
    saved: { fr: 'Ce constat est maintenant public.', en: 'That finding is now public.' },
    see: { fr: 'Voir les constats sur le site', en: 'See the findings on the site' },
    outcome: () => ({
      fr: 'Voici pourquoi Grenoble mérite le label : ses laboratoires font naître des entreprises, ses champions grandissent, et toute la chaîne est là, de la puce à l’usage.',
      en: 'This is why Grenoble deserves the label: its laboratories create companies, its champions grow, and it has the whole chain, from the chip to its uses.',
    }),
    sequel: {
      open: 'landscape',
      label: { fr: 'Voir le paysage', en: 'See the landscape' },
      text: {
        fr: 'Voici cette chaîne, entreprise par entreprise, avec celles qui ont fermé. Vos champions, ceux qui la mènent, sont encadrés.',
        en: 'This is that chain, company by company, including those that have closed. Your champions, the leading ones, have a frame.',
      },
    },
  },
  dossier: {
    button: { fr: 'Finir le dossier', en: 'Finish the application' },
    instruction: {
      fr: `Il reste à dire qui dirige votre équipe : écrivez un nom, par exemple « ${suggestedLeader} », puis enregistrez.`,
      en: `It remains to say who runs your team: write a name, such as “${suggestedLeader}”, then save.`,
    },
    saved: {
      fr: 'C’était la dernière réponse à écrire, les autres sont faites : lisez le dossier mis en page.',
      en: 'That was the last answer to write, and the others are done: read the typeset application.',
    },
    link: {
      fr: 'Ouvrir le PDF mis en page',
      en: 'Open the typeset PDF',
      path: `${applicationPath}/dossier.pdf`,
    },
    see: { fr: 'Lire le dossier', en: 'Read the application' },
    outcome: () => ({
      fr: 'Voici la première page de votre dossier : le projet, trois constats et vos champions.',
      en: 'This is your application’s first page: the project, three findings and your champions.',
    }),
  },
  support: {
    button: { fr: 'Recevoir une lettre de soutien', en: 'Get a letter of support' },
    see: { fr: 'Voir les soutiens', en: 'See the supporters' },
    outcome: ([count]) => ({
      fr: `Voici la page publique de votre candidature : avec Nivosphère, elle a ${count} lettres de soutien.`,
      en: `This is your application’s public page: with Nivosphère, it has ${count} letters of support.`,
    }),
    sequel: {
      open: 'talk',
      label: { fr: 'Voir la présentation', en: 'See the talk' },
      text: {
        fr: 'Voici votre présentation au conseil, tirée des constats et du dossier. Elle se télécharge pour PowerPoint.',
        en: 'This is your talk to the council, drawn from the findings and the application. It is in French, and can be had in English. It downloads for PowerPoint.',
      },
    },
  },
  vote: {
    button: { fr: 'Faire voter le conseil', en: 'Have the council vote' },
    see: { fr: 'Voir le vote', en: 'See the vote' },
    outcome: ([yes, no]) =>
      no === undefined
        ? { fr: 'Votre vote est enregistré.', en: 'Your vote is recorded.' }
        : {
            fr: `Voici le vote du conseil, siège par siège : il vous soutient par ${yes} voix contre ${no}.`,
            en: `This is the council’s vote, seat by seat: it backs you by ${yes} votes to ${no}.`,
          },
  },
  filing: {
    button: { fr: 'Déposer le dossier', en: 'Submit the application' },
    instruction: {
      fr: 'Le vote a rejoint le dossier : cochez l’attestation, puis déposez.',
      en: 'The vote has joined the application: tick the declaration, then submit.',
    },
    saved: { fr: 'Le dossier est déposé : relisez-le.', en: 'The application is submitted: read it over.' },
    see: { fr: 'Voir le dossier déposé', en: 'See what was submitted' },
    outcome: () => ({
      fr: 'Voici le dossier déposé : cette version ne changera plus.',
      en: 'This is the submitted application, and this version can no longer change.',
    }),
  },
  score: {
    button: { fr: 'Faire examiner le dossier', en: 'Have the application examined' },
    see: { fr: 'Voir l’examen', en: 'See the examination' },
    outcome: ([average = 0]) => ({
      fr: `Le dossier obtient ${formatNumber(average, 'fr')} sur 5 en moyenne.`,
      en: `The application scores ${formatNumber(average, 'en')} out of 5 on average.`,
    }),
  },
  decision: {
    button: { fr: 'Faire signer le ministère', en: 'Have the ministry sign' },
    see: { fr: 'Voir le label', en: 'See the label' },
    outcome: () => ({
      fr: 'Voici votre label : le comité l’a proposé, et le ministère a signé.',
      en: 'This is your label: the committee recommended it, and the ministry signed.',
    }),
  },
  payment: {
    button: { fr: 'Recevoir la subvention', en: 'Get the grant' },
    link: { fr: 'Voir votre subvention', en: 'See your grant', path: `/financements/dossiers/${grantId}` },
    see: { fr: 'Voir le fonds', en: 'See the fund' },
    outcome: ([cents = 0]) => ({
      fr: `Ce fonds aide plusieurs projets, et vient de verser ${formatAmount(BigInt(cents), 'fr')} pour votre salon à Tokyo.`,
      en: `This fund backs several projects, and has just paid ${formatAmount(BigInt(cents), 'en')} for your show in Tokyo.`,
    }),
  },
  abroad: {
    button: { fr: 'Emmener les champions à Tokyo', en: 'Take the champions to Tokyo' },
    instruction: {
      fr: 'Cochez le champion qui manque encore à la délégation, puis ajoutez-le.',
      en: 'Tick the champion that is not in the delegation yet, then add it.',
    },
    saved: { fr: 'La délégation est au complet : voyez sa page.', en: 'All are going: see the delegation.' },
    see: { fr: 'Voir la délégation', en: 'See the delegation' },
    outcome: ([count]) => ({
      fr: `Voici vos ${count} champions en route pour Tokyo : le parcours est terminé.`,
      en: `These are your ${count} champions, on their way to Tokyo: the story is complete.`,
    }),
  },
};

export const leaderTitle: Said = { fr: 'Direction', en: 'Director' };

export const opinionWords = {
  synthesis: {
    fr: (score: string) => `Le dossier est noté ${score} sur 5 en moyenne. Le comité propose le label.`,
    en: (score: string) =>
      `The application scores ${score} out of 5 on average. The committee recommends the label.`,
  },
  departs: {
    fr: (score: string) =>
      `Le dossier n’est noté que ${score} sur 5 en moyenne. Le comité s’écarte de l’avis de l’expert et propose le label, pour que le parcours continue.`,
    en: (score: string) =>
      `The application scores only ${score} out of 5 on average. The committee departs from the expert’s view and recommends the label, so that the story can go on.`,
  },
  unscored: {
    fr: 'Aucun expert n’a noté le dossier. Le comité propose le label, pour que le parcours continue.',
    en: 'No expert scored the application. The committee recommends the label, so that the story can go on.',
  },
  lowScore: {
    fr: (score: string) => `L’expert ne donne que ${score} sur 5.`,
    en: (score: string) => `The expert gives only ${score} out of 5.`,
  },
  minutes: { fr: 'Procès-verbal fictif', en: 'Fictitious minutes' },
} as const;
