import type { Lang, Said } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { exactValue, valueText } from '#kit/blocks/value.ts';
import { type ActionKey, applicationPath, stepCount, suggestedLeader, tablePath, talkPath } from './rules.ts';

function money(cents: number | undefined, lang: Lang): string {
  return valueText(exactValue(cents ?? null, 'cents'), lang);
}

/** From the plan's cost, the council's part, and all its funding. */
export function recap([costs = 0, council = 0, funding = 0]: readonly number[]): Said {
  return {
    fr: `Le projet coûte ${money(costs, 'fr')}. Vous demandez ${money(council, 'fr')} et un bâtiment à la Métropole ; vos autres financeurs apportent ${money(funding - council, 'fr')}.`,
    en: `The project costs ${money(costs, 'en')}. You ask the council for ${money(council, 'en')} and a building; your other funders bring ${money(funding - council, 'en')}.`,
  };
}

export const storyWords = {
  title: { fr: 'Une candidature en dix minutes', en: 'One application in ten minutes' },
  lead: {
    fr: 'Vous menez l’équipe de Grenoble, qui demande le label avec deux tableaux : ses entreprises et ses actions. Cette candidature est inventée. Ce qui revient aux autres se fait d’un clic.',
    en: 'You lead Grenoble’s team, which applies for the label with two tables: its companies and its actions. This application is invented. Other people’s part takes one click.',
  },
  bar: { fr: 'Parcours de l’exemple', en: 'The example’s story' },
  step: {
    fr: (step: number) => (step > stepCount ? 'Un an après' : `Étape ${step} sur ${stepCount}`),
    en: (step: number) => (step > stepCount ? 'A year later' : `Step ${step} of ${stepCount}`),
  },
  preparing: { fr: 'Préparation…', en: 'Preparing…' },
  toForm: { fr: 'Aller à la tâche', en: 'Go to the task' },
  toSlide: { fr: 'Voir qui paie', en: 'See who pays' },
  startAgain: { fr: 'Recommencer', en: 'Start again' },
  tooEarly: {
    fr: (name: string) => `Cette étape vient plus tard. Commencez par « ${name} ».`,
    en: (name: string) => `That step comes later. Begin with “${name}”.`,
  },
  skipped: {
    fr: 'La candidature se passe de cette étape.',
    en: 'The application goes without this step.',
  },
  finished: { fr: 'Le parcours est terminé.', en: 'The story is complete.' },
  ownFile: { fr: 'Importer votre tableur', en: 'Import your spreadsheet' },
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
    title: { fr: 'Territoire', en: 'Territory' },
    summary: {
      fr: 'Partez du tableau des entreprises, et retenez un des constats que Totem en tire.',
      en: 'Start from the table of companies, and keep one of the findings that Totem proposes.',
    },
  },
  {
    title: { fr: 'Projet', en: 'Project' },
    summary: {
      fr: 'Bouclez le budget de vos cinq actions, et voyez votre présentation changer.',
      en: 'Balance the budget of your five actions, and see your talk change.',
    },
  },
  {
    title: { fr: 'Soutiens', en: 'Support' },
    summary: {
      fr: 'Faites confirmer un financement par une lettre, puis faites voter le conseil de la Métropole.',
      en: 'Have a letter confirm some funding, then have the metropolitan council vote.',
    },
  },
  {
    title: { fr: 'Réponses', en: 'Answers' },
    summary: {
      fr: 'Répondez à la question qui reste, puis lisez la première page du dossier.',
      en: 'Answer the one question left, then read the application’s first page.',
    },
  },
  {
    title: { fr: 'Documents', en: 'Documents' },
    summary: {
      fr: 'Déposez le dossier. Un clic passe l’examen et la décision du ministère.',
      en: 'Submit the application. One click takes you past the examination and the ministry’s decision.',
    },
  },
  {
    title: { fr: 'Un an après', en: 'A year later' },
    summary: {
      fr: 'Voyez ce qui avance, ce qui tarde et qui a payé. Pour vous éviter d’attendre, ce plan commence l’an dernier.',
      en: 'See what is on course, what is late and who has paid. To spare you the wait, this plan starts last year.',
    },
  },
];

interface ActionWords {
  readonly button: Said;
  /** A page to read before the form: its button, and what it shows. */
  readonly opening?: {
    readonly path: string;
    readonly label: Said;
    readonly text: (numbers: readonly number[]) => Said;
  };
  /** Only the team's own forms have these two: what to do there, then what it achieved. */
  readonly instruction?: (numbers: readonly number[]) => Said;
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
    opening: {
      path: tablePath,
      label: { fr: 'Ouvrir le tableau des entreprises', en: 'Open the table of companies' },
      text: () => ({
        fr: 'Voici votre premier tableau : les entreprises du territoire, tirées de vos listes. Totem y cherche vos arguments.',
        en: 'This is your first table: the territory’s companies, taken from your lists. Totem looks for your arguments in it.',
      }),
    },
    instruction: () => ({
      fr: 'Un constat est un argument tiré de vos données. Descendez à « Proposés », et retenez-en un.',
      en: 'A finding is an argument drawn from your data. Go down to “Proposed”, and keep one.',
    }),
    saved: { fr: 'Ce constat est maintenant public.', en: 'That finding is now public.' },
    see: { fr: 'Voir les constats sur le site', en: 'See the findings on the site' },
    outcome: () => ({
      fr: 'Voici vos arguments, sur votre site. Le premier compte de vraies entreprises, et les autres sont inventés.',
      en: 'These are your arguments, on your site. The first counts real companies, and the others are invented.',
    }),
    sequel: {
      open: 'landscape',
      label: { fr: 'Voir le paysage', en: 'See the landscape' },
      text: {
        fr: 'Voici le même tableau en une image, de la puce à l’usage. Vos champions sont encadrés.',
        en: 'This is the same table in one picture, from the chip to its uses. Your champions have a frame.',
      },
    },
  },
  budget: {
    button: { fr: 'Boucler le budget', en: 'Close the gap' },
    opening: {
      path: talkPath,
      label: { fr: 'Voir la présentation', en: 'See the talk' },
      text: ([gap]) => ({
        fr: `Voici votre présentation au conseil, tirée de vos entreprises et de vos actions. Elle dit qu’il manque ${money(gap, 'fr')}.`,
        en: `This is your talk to the council, drawn from your companies and your actions. It says that ${money(gap, 'en')} is missing.`,
      }),
    },
    instruction: ([gap, year, needed = 0]) => ({
      fr: `Voici votre second tableau. Pour trouver ${money(gap, 'fr')} en ${year}, portez cette année-là les entreprises partenaires à ${formatNumber(needed / 100, 'fr')}.`,
      en: `This is your second table. To find ${money(gap, 'en')} in ${year}, raise the partner companies to ${formatNumber(needed / 100, 'en')} for that year.`,
    }),
    saved: { fr: 'Le budget est bouclé.', en: 'The budget balances.' },
    see: { fr: 'Revoir la présentation', en: 'See the talk again' },
    outcome: (numbers) => ({
      fr: `La présentation a suivi. ${recap(numbers).fr}`,
      en: `The talk has followed. ${recap(numbers).en}`,
    }),
  },
  dossier: {
    button: { fr: 'Finir le dossier', en: 'Finish the application' },
    instruction: () => ({
      fr: `Il reste à dire qui dirige votre équipe : écrivez un nom, par exemple « ${suggestedLeader} », puis enregistrez.`,
      en: `It remains to say who runs your team: write a name, such as “${suggestedLeader}”, then save.`,
    }),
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
      fr: 'Voici la première page de votre dossier : l’ambition, les constats, les actions et qui paie.',
      en: 'This is your application’s first page: the ambition, the findings, the actions and who pays.',
    }),
  },
  support: {
    button: { fr: 'Recevoir une lettre de soutien', en: 'Get a letter of support' },
    see: { fr: 'Voir les soutiens', en: 'See the supporters' },
    outcome: ([count]) => ({
      fr: `Nivosphère a signé pour vos partenaires : votre page publique compte ${count} lettres de soutien.`,
      en: `Nivosphère has signed for your partners: your public page has ${count} letters of support.`,
    }),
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
    instruction: () => ({
      fr: 'Le vote a rejoint le dossier : cochez l’attestation, puis déposez.',
      en: 'The vote has joined the application: tick the declaration, then submit.',
    }),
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
  followUp: {
    button: { fr: 'Ouvrir le projet un an après', en: 'Open the project a year later' },
    see: { fr: 'Voir le projet', en: 'See the project' },
    outcome: ([year]) => ({
      fr: `Ce plan inventé commence en ${year}, et l’équipe vient d’en saisir la première année : le totem est en retard, et l’État n’a rien versé.`,
      en: `This invented plan starts in ${year}, and the team has just entered its first year: the building is late, and the State has not paid.`,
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
