// What the proposed slides say, and what their speaker says.
import { counted, de } from '#kit/base/grammar.ts';

export const deckWords = {
  fictitious: { fr: 'Document fictif.', en: 'Fictitious document.' },
  call: {
    fr: (call: string) => `Candidature à l’appel «\u00a0${call}\u00a0»`,
    en: (call: string) => `Application to the call “${call}”`,
  },
  carrier: { fr: (name: string) => `Portée par ${name}`, en: (name: string) => `Led by ${name}` },
  council: {
    fr: (name: string) => `Présentation à l’assemblée\u00a0: ${name}`,
    en: (name: string) => `Presented to the council: ${name}`,
  },
  closes: {
    fr: (day: string) => `Clôture de l’appel\u00a0: ${day}`,
    en: (day: string) => `The call closes on ${day}`,
  },
  coverNotes: {
    fr: (title: string, carrier: string) =>
      `Je vous présente la candidature «\u00a0${title}\u00a0», portée par ${carrier}. À la fin, nous vous demanderons une décision.`,
    en: (title: string, carrier: string) =>
      `I am here to present “${title}”, an application led by ${carrier}. At the end, we will ask you for a decision.`,
  },

  weAsk: { fr: (what: string) => `Nous vous demandons ${what}`, en: (what: string) => `We ask you ${what}` },
  things: { fr: (all: string[]) => all.join(' et '), en: (all: string[]) => `for ${all.join(' and ')}` },
  label: {
    fr: (name?: string) => (name ? `le label «\u00a0${name}\u00a0»` : 'le label'),
    en: (name?: string) => (name ? `for the “${name}” label` : 'for the label'),
  },
  toSelect: { fr: 'de retenir cette candidature', en: 'to select this application' },
  support: { fr: 'votre soutien', en: 'your support' },
  funding: { fr: 'un financement', en: 'funding' },
  building: { fr: 'un bâtiment', en: 'a building' },
  inKind: { fr: 'un apport en nature', en: 'a contribution in kind' },
  forProject: {
    fr: (cost: string) => `, pour un projet ${de(cost)}`,
    en: (cost: string) => `, for a project of ${cost}`,
  },
  actions: {
    fr: (count: number) => (count > 1 ? 'actions' : 'action'),
    en: (count: number) => (count > 1 ? 'actions' : 'action'),
  },
  years: {
    fr: (first: number, last: number) => (first < last ? `de ${first} à ${last}` : `en ${first}`),
    en: (first: number, last: number) => (first < last ? `from ${first} to ${last}` : `in ${first}`),
  },
  fromCouncil: { fr: 'de votre collectivité', en: 'from your council' },
  share: {
    fr: (share: string) => `soit ${share} du budget`,
    en: (share: string) => `or ${share} of the budget`,
  },
  inKindApart: { fr: 'en nature, comptés à part', en: 'in kind, counted apart' },
  perInhabitant: { fr: 'par habitant et par an', en: 'per inhabitant and per year' },
  inhabitants: {
    fr: (count: string) => `pour ${count} habitants`,
    en: (count: string) => `for ${count} inhabitants`,
  },
  inFigures: {
    fr: (figures: string) => `En chiffres\u00a0: ${figures}`,
    en: (figures: string) => `In figures: ${figures}`,
  },
  hereIsWhy: { fr: 'Voici pourquoi.', en: 'Here is why.' },

  vote: {
    fr: 'Il est proposé à l’assemblée de soutenir la candidature',
    en: 'The council is asked to support the application',
  },
  forLabel: {
    fr: (name: string) => ` au label «\u00a0${name}\u00a0»`,
    en: (name: string) => ` for the “${name}” label`,
  },
  andCommit: { fr: ', et de s’engager', en: ', and to make these commitments' },
  noMoney: {
    fr: 'Aucun engagement financier ne lui est demandé.',
    en: 'No financial commitment is asked of it.',
  },
  toSet: { fr: 'montant à fixer', en: 'amount to be set' },
  amountInKind: {
    fr: (amount: string | null) => (amount ? `${amount} en nature` : 'en nature, non chiffré'),
    en: (amount: string | null) => (amount ? `${amount} in kind` : 'in kind, not valued'),
  },
  cash: {
    fr: (total: string, years: string) => `En argent\u00a0: ${total}${years && `, dont ${years}`}.`,
    en: (total: string, years: string) => `In cash: ${total}${years && `, of which ${years}`}.`,
  },
  thanks: { fr: 'Merci. Nous répondons à vos questions.', en: 'Thank you. We will take your questions.' },

  ambitionNotes: {
    fr: (ambition: string) => `Notre ambition tient en une phrase\u00a0: ${ambition}`,
    en: (ambition: string) => `Our ambition fits in one sentence: ${ambition}`,
  },
  targetsNotes: {
    fr: (targets: string) => `Vous pourrez nous juger sur ces cibles\u00a0: ${targets}`,
    en: (targets: string) => `You can hold us to these targets: ${targets}`,
  },
  fromTo: {
    fr: (from: string, to: string) => `de ${from} à ${to}`,
    en: (from: string, to: string) => `from ${from} to ${to}`,
  },
  weAim: {
    fr: (aims: string, year: number | null) => `${year ? `D’ici fin ${year}, nous` : 'Nous'} visons ${aims}`,
    en: (aims: string, year: number | null) => `${year ? `By the end of ${year}, we` : 'We'} aim for ${aims}`,
  },
  planHas: {
    fr: (actions: string) => `Le plan compte ${actions}`,
    en: (actions: string) => `The plan has ${actions}`,
  },
  priorities: {
    fr: (names: string) => `Nos priorités\u00a0: ${names}`,
    en: (names: string) => `Our priorities: ${names}`,
  },
  largest: {
    fr: (title: string, cost: string) =>
      `Le plus gros budget connu est celui de «\u00a0${title}\u00a0»\u00a0: ${cost}`,
    en: (title: string, cost: string) => `The largest known budget is that of “${title}”: ${cost}`,
  },
  team: {
    fr: (posts: number, open: number) =>
      open === posts
        ? `Nous recruterons ${counted(posts, 'fr', 'personne')}`
        : `L’équipe compte ${counted(posts, 'fr', 'poste')}${open > 0 ? `, dont ${open} à pourvoir` : ''}`,
    en: (posts: number, open: number) =>
      open === posts
        ? `We will recruit ${counted(posts, 'en', 'person', 'people')}`
        : `The team has ${counted(posts, 'en', 'post')}${open > 0 ? `, with ${open} to fill` : ''}`,
  },
  opens: {
    fr: (name: string, date: string, isDay: boolean) => `${name} ouvre ${isDay ? 'le' : 'en'} ${date}`,
    en: (name: string, date: string, isDay: boolean) => `${name} opens ${isDay ? 'on' : 'in'} ${date}`,
  },
  place: {
    fr: (name: string) => `Le projet a un lieu\u00a0: ${name}`,
    en: (name: string) => `The project has a building: ${name}`,
  },
  funders: {
    fr: (areOthers: boolean) => (areOthers ? 'autres financeurs' : 'financeurs'),
    en: (areOthers: boolean) => (areOthers ? 'other funders' : 'funders'),
  },
  perEuro: {
    fr: (funders: string, ratio: string, isSure: boolean) =>
      `Pour 1\u00a0€ de votre collectivité, les ${funders} ${isSure ? 'apportent' : 'apporteraient'} ${ratio}`,
    en: (funders: string, ratio: string, isSure: boolean) =>
      `For each euro from your council, the ${funders} ${isSure ? 'bring' : 'would bring'} ${ratio}`,
  },
  fundersBring: {
    fr: (funders: string, total: string, isSure: boolean) =>
      `Les ${funders} ${isSure ? 'apportent' : 'apporteraient'} ${total}`,
    en: (funders: string, total: string, isSure: boolean) =>
      `The ${funders} ${isSure ? 'bring' : 'would bring'} ${total}`,
  },
  secured: {
    fr: (total: string) => `Déjà promis ou voté\u00a0: ${total}`,
    en: (total: string) => `Already pledged or voted: ${total}`,
  },
  gap: { fr: (gap: string) => `Il reste ${gap} à trouver`, en: (gap: string) => `We still need ${gap}` },
  publicMoney: {
    fr: (total: string | null, actions: string, isSure: boolean) =>
      `L’argent public${total ? ` (${total})` : ''} ${isSure ? 'va' : 'irait'} à un plan de ${actions}`,
    en: (total: string | null, actions: string, isSure: boolean) =>
      `Public money${total ? ` (${total})` : ''} ${isSure ? 'goes' : 'would go'} to a plan of ${actions}`,
  },
  privateMoney: {
    fr: (total: string, isSure: boolean) =>
      `Les financeurs privés ${isSure ? 'ajoutent' : 'ajouteraient'} ${total}.`,
    en: (total: string, isSure: boolean) => `Private funders ${isSure ? 'add' : 'would add'} ${total}.`,
  },
  allFunders: {
    fr: 'Coût de chaque ligne du plan, tous financeurs réunis',
    en: 'The cost of each line of the plan, from all funders together',
  },
  budget: {
    fr: (costs: string | null) => `Le budget complet${costs ? `\u00a0: ${costs}` : ''}`,
    en: (costs: string | null) => `The full budget${costs ? `: ${costs}` : ''}`,
  },
  budgetNotes: {
    fr: (costs: string, funding: string) => `Dépenses\u00a0: ${costs}. Financements\u00a0: ${funding}.`,
    en: (costs: string, funding: string) => `Costs: ${costs}. Funding: ${funding}.`,
  },

  answer: {
    fr: (actions: string) => `Notre réponse\u00a0: ${actions}`,
    en: (actions: string) => `Our answer: ${actions}`,
  },
  source: {
    fr: (perimeter: string, source: string) => `Périmètre\u00a0: ${perimeter}. Source\u00a0: ${source}.`,
    en: (perimeter: string, source: string) => `Area: ${perimeter}. Source: ${source}.`,
  },
  supporters: {
    fr: (count: number) =>
      `${counted(count, 'fr', 'organisation soutient', 'organisations soutiennent')} la candidature`,
    en: (count: number) =>
      `${counted(count, 'en', 'organisation supports', 'organisations support')} the application`,
  },
  signatories: { fr: 'avec une lettre signée', en: 'with a signed letter' },
  signed: {
    fr: (shown: number | null) =>
      `Organisations qui ont signé une lettre de soutien. Seules celles qui l’ont accepté sont nommées${shown ? `, ici les ${shown} premières dans l’ordre alphabétique` : ''}.`,
    en: (shown: number | null) =>
      `Organisations that signed a letter of support. Only those that agreed are named${shown ? `, here the first ${shown} in alphabetical order` : ''}.`,
  },
  among: {
    fr: (names: string) => `Parmi elles\u00a0: ${names}`,
    en: (names: string) => `Among them: ${names}`,
  },
  fromDossier: { fr: 'Source\u00a0: dossier de candidature.', en: 'Source: the application.' },
  table: {
    fr: (question: string, rank: number) => `${question} (tableau ${rank})`,
    en: (question: string, rank: number) => `${question} (table ${rank})`,
  },
  method: { fr: 'Comment ces chiffres sont comptés', en: 'How these figures are counted' },
  methodNotes: {
    fr: 'Chaque chiffre a sa définition ici. Sa source et sa date sont au bas de sa diapositive.',
    en: 'Each figure is defined here. Its source and its date are at the foot of its slide.',
  },
} as const;
