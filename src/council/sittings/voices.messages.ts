import { counted, de } from '#kit/base/grammar.ts';

interface Named {
  readonly number: number;
  readonly name?: string | undefined;
}

function inEnglish({ name, number }: Named): string {
  return name ?? `seat ${number}`;
}

/** What is said of proxies, interests, requests, the chair of an item and the modes of ballot. */
export const voiceWords = {
  title: { fr: 'Pouvoirs, intérêts et demandes', en: 'Proxies, interests and requests' },
  lead: {
    fr: 'Enregistrez les pouvoirs, les intérêts déclarés, les demandes de scrutin et la présidence de chaque point.',
    en: 'Record proxies, declared interests, ballot requests and the chair of each item.',
  },
  proxies: { fr: 'Pouvoirs', en: 'Proxies' },
  proxiesLead: {
    fr: 'Un pouvoir est écrit et révocable. Un membre ne peut en détenir qu’un, pour trois séances de suite au plus (L2121-20 CGCT). Les pouvoirs ne comptent pas dans le quorum (L2121-17).',
    en: 'A proxy must be in writing and can be revoked. A member can hold only one, for up to three meetings in a row (L2121-20 CGCT). Proxies do not count towards the quorum (L2121-17).',
  },
  noEffect: { fr: 'Sans effet : séance annulée', en: 'No effect: meeting cancelled' },
  proxiesNoted: { fr: 'Pouvoirs notés pour cette séance', en: 'Proxies recorded for this meeting' },
  noProxy: { fr: 'Aucun pouvoir n’est noté.', en: 'No proxy is on record.' },
  grantor: { fr: 'Donne pouvoir', en: 'Given by' },
  holder: { fr: 'Reçoit le pouvoir', en: 'Held by' },
  grantorSeat: { fr: 'Membre qui donne pouvoir', en: 'Member giving the proxy' },
  holderSeat: { fr: 'Membre qui reçoit le pouvoir', en: 'Proxy holder' },
  writtenOn: { fr: 'Pouvoir daté du', en: 'Proxy dated' },
  rankInRun: { fr: 'Séance', en: 'Meeting' },
  consecutive: {
    fr: (rank: number) => `${rank === 1 ? '1re' : `${rank}e`} de suite`,
    en: (rank: number) => `consecutive meeting no. ${rank}`,
  },
  illness: { fr: 'Maladie dûment constatée', en: 'Certified illness' },
  illnessHint: {
    fr: 'Permet d’aller au-delà de trois séances de suite.',
    en: 'Allows more than three meetings in a row.',
  },
  maternity: { fr: 'Congé de maternité', en: 'Maternity leave' },
  maternityHint: {
    fr: 'Permet aussi de dépasser trois séances, depuis le 24 décembre 2025 (L2121-20 CGCT, loi 2025-1249 ; source secondaire, à confirmer).',
    en: 'Also allows more than three meetings, since 24 December 2025 (L2121-20 CGCT, loi 2025-1249; secondary source, to be confirmed).',
  },
  stateInForce: { fr: 'En vigueur', en: 'In force' },
  stateAsleep: { fr: 'Inactif : le mandataire est absent', en: 'Inactive: the holder is absent' },
  stateRevoked: { fr: 'Révoqué', en: 'Revoked' },
  stateLapsed: { fr: 'Caduc : le mandant est arrivé', en: 'Ended: the member has arrived' },
  addProxy: { fr: 'Ajouter un pouvoir', en: 'Add a proxy' },
  addInterest: { fr: 'Ajouter une déclaration', en: 'Add a declaration' },
  whoWithdraws: { fr: 'Qui doit se déporter', en: 'Who must withdraw' },
  otherChair: { fr: 'Choisir un autre président', en: 'Choose another chair' },
  otherKind: { fr: 'Modifier la nature d’un point', en: 'Change an item’s type' },
  giveProxy: { fr: 'Enregistrer ce pouvoir', en: 'Record this proxy' },
  revoke: { fr: 'Révoquer', en: 'Revoke' },
  interests: { fr: 'Intérêts déclarés', en: 'Declared interests' },
  newRapporteur: { fr: 'Nouveau rapporteur', en: 'New rapporteur' },
  replaceRapporteur: { fr: 'Changer de rapporteur', en: 'Change the rapporteur' },
  rapporteurWithdraws: {
    fr: (who: string, rank: number) =>
      `${who} doit se déporter du point ${rank} et en est le rapporteur. Faites présenter le rapport par un autre membre : la délibération pourrait être illégale (L2131-11 CGCT).`,
    en: (who: string, rank: number) =>
      `${who} must withdraw from item ${rank} and is its rapporteur. Have another member present the report, or the resolution could be unlawful (L2131-11 CGCT).`,
  },
  interestsLead: {
    fr: 'Chaque membre déclare ses intérêts, point par point, avant le vote. Totem n’exclut personne automatiquement (L2131-11 CGCT).',
    en: 'Members declare their interests for each item before the vote. Totem does not exclude anyone automatically (L2131-11 CGCT).',
  },
  silentPresence: {
    fr: 'Un membre qui reste dans la salle sans intervenir n’est pas considéré comme ayant pris part à la délibération.',
    en: 'A member who stays in the room without speaking is not considered to be taking part in the item.',
  },
  noInterest: { fr: 'Aucun intérêt n’est déclaré.', en: 'No interests declared.' },
  personal_interest: { fr: 'Intérêt personnel à l’affaire', en: 'Personal interest in the matter' },
  designated_by_law: {
    fr: 'Désigné par la loi dans l’organisme concerné',
    en: 'Appointed by law to the body concerned',
  },
  representative: {
    fr: 'Représentant non rémunéré, hors commande publique',
    en: 'Unpaid representative (except public contracts)',
  },
  representativeHint: {
    fr: 'Pour une subvention, une garantie ou une autre décision, le membre vote et compte dans le quorum (L1111-6 I). S’il reçoit à ce titre une rémunération ou un avantage particulier, notez un intérêt personnel.',
    en: 'For a grant, guarantee or other decision, the member votes and counts towards the quorum (L1111-6 I). If the role brings them pay or a special benefit, record a personal interest.',
  },
  several_mandates: {
    fr: 'Élu aussi dans la collectivité ou le groupement concerné',
    en: 'Also a councillor of the local authority or grouping concerned',
  },
  severalMandatesHint: {
    fr: 'Par exemple, un conseiller de la commune qui reçoit une aide. Sans autre intérêt à l’affaire, le membre vote et compte dans le quorum (L1111-6 I al. 2).',
    en: 'For example, a councillor of the commune that receives a grant. Unless they have another interest in the matter, the member votes and counts towards the quorum (L1111-6 I al. 2).',
  },
  exempt_body: {
    fr: 'Représentant dans un groupement de collectivités, un centre d’action sociale ou une caisse des écoles',
    en: 'Representative on a grouping of local authorities, a social action centre or a school fund',
  },
  exemptBodyHint: {
    fr: 'Par exemple, un syndicat de communes, un CCAS ou un CIAS. Le membre vote et compte dans le quorum, même pour un contrat public (L1111-6 III).',
    en: 'For example, a syndicate of communes, a CCAS or a CIAS. The member votes and counts towards the quorum, even for a public contract (L1111-6 III).',
  },
  procurement: {
    fr: 'Représentant dans l’organisme candidat à un contrat public',
    en: 'Representative on a body bidding for a public contract',
  },
  procurementHint: {
    fr: 'Le point attribue un marché ou une concession à l’organisme, qui n’est ni un groupement de collectivités, ni un centre d’action sociale, ni une caisse des écoles. Le membre ne vote pas et n’est pas compté parmi les membres en exercice (L1111-6 II).',
    en: 'The item awards a contract or concession to the body, which is not a grouping of local authorities, a social action centre or a school fund. The member does not vote and is not counted among the members in office (L1111-6 II).',
  },
  toReview: {
    fr: (ranks: string) =>
      `Déclarations à revoir, point ${ranks} : depuis le 24 décembre 2025, un membre « désigné par la loi » ne se retire que pour un contrat de la commande publique (L1111-6 II CGCT). Enregistrez de nouveau sa déclaration. En attendant, il ne vote pas et le quorum est calculé sans lui.`,
    en: (ranks: string) =>
      `Review the declarations for item ${ranks}. Since 24 December 2025, a member “appointed by law” has to withdraw only from decisions on a public contract (L1111-6 II CGCT). Record their declaration again. Until you do, they cannot vote and are left out of the quorum calculation.`,
  },
  personalHint: {
    fr: 'Le membre n’est pas compté présent. Le nombre de membres en exercice ne change pas.',
    en: 'The member is not counted as present. The number of members in office does not change.',
  },
  designatedHint: {
    fr: 'Le membre n’est compté ni parmi les présents, ni parmi les membres en exercice (L1111-6 II).',
    en: 'The member is not counted as present or among the members in office (L1111-6 II).',
  },
  item: { fr: 'Point', en: 'Item' },
  member: { fr: 'Membre', en: 'Member' },
  kind: { fr: 'Intérêt', en: 'Interest' },
  declare: { fr: 'Enregistrer cette déclaration', en: 'Record this declaration' },
  takeBack: { fr: 'Retirer', en: 'Withdraw' },
  requests: { fr: 'Demandes de scrutin', en: 'Ballot requests' },
  requestsLead: {
    fr: 'Un scrutin public doit être demandé par un quart des membres présents, un scrutin secret par un tiers, pouvoirs exclus. Le scrutin secret est prioritaire (L2121-21 CGCT).',
    en: 'A quarter of the members present can request a roll-call vote, and a third can request a secret ballot. Proxies do not count. A secret ballot takes priority (L2121-21 CGCT).',
  },
  noDiscussion: { fr: 'Aucun point n’est en discussion.', en: 'No item is under discussion.' },
  publicCounter: {
    fr: (asking: number, required: number) =>
      `Scrutin public : ${asking} demande${asking > 1 ? 's' : ''}, il en faut ${required}.`,
    en: (asking: number, required: number) =>
      `Roll-call vote: ${asking} request${asking === 1 ? '' : 's'}, ${required} needed.`,
  },
  secretCounter: {
    fr: (asking: number, required: number) =>
      `Scrutin secret : ${asking} demande${asking > 1 ? 's' : ''}, il en faut ${required}.`,
    en: (asking: number, required: number) =>
      `Secret ballot: ${asking} request${asking === 1 ? '' : 's'}, ${required} needed.`,
  },
  granted: { fr: 'Accordé.', en: 'Granted.' },
  askingSeats: { fr: 'Membres demandeurs', en: 'Requesting members' },
  wanted: { fr: 'Objet de la demande', en: 'Request' },
  wantPublic: { fr: 'Le scrutin public', en: 'A roll-call vote' },
  wantSecret: { fr: 'Le scrutin secret', en: 'A secret ballot' },
  wantNone: { fr: 'Retrait de la demande', en: 'Withdraw the request' },
  noteRequest: { fr: 'Enregistrer ces demandes', en: 'Record these requests' },
  chairs: { fr: 'Présidence de séance', en: 'Chair' },
  chairsLead: {
    fr: 'Le président préside la séance. Pour le vote des comptes, le conseil élit un président de séance et le président se retire (L2121-14 CGCT). En cas d’égalité, la voix du président de séance est prépondérante.',
    en: 'The president chairs the meeting. For the accounts, the council elects another chair and the president leaves during the vote (L2121-14 CGCT). The chair of the item has the casting vote.',
  },
  chairSeat: { fr: 'Président de séance', en: 'Chair' },
  chairIs: { fr: (name: string) => `Présidence : ${name}.`, en: (name: string) => `Chair: ${name}.` },
  changeChair: { fr: 'Changer de président de séance', en: 'Change the chair' },
  chairUnknown: { fr: 'non noté', en: 'not recorded' },
  chairMissing: {
    fr: (rank: number) => `Personne ne préside le point ${rank}`,
    en: (rank: number) => `Nobody is chairing item ${rank}`,
  },
  proposedPresident: {
    fr: (name: string) =>
      `${name} exerce la présidence de l’assemblée et peut donc présider la séance pour ce point.`,
    en: (name: string) => `${name} is the president and can chair this item.`,
  },
  proposedDeputy: {
    fr: (name: string) =>
      `Proposition : ${name}, premier dans l’ordre des vice-présidents pouvant siéger (L2122-17, L5211-2 CGCT).`,
    en: (name: string) =>
      `Suggested: ${name}, the highest-ranking vice-president available (L2122-17, L5211-2 CGCT).`,
  },
  proposedEldest: {
    fr: (name: string) =>
      `Proposition : ${name}, doyen d’âge, jusqu’à l’élection du président (L2122-8, L5211-9 CGCT).`,
    en: (name: string) =>
      `Suggested: ${name}, the eldest member, until the president is elected (L2122-8, L5211-9 CGCT).`,
  },
  birthsUnknown: {
    fr: (count: number) =>
      `À vérifier : la date de naissance manque pour ${counted(count, 'fr', 'présent')}.`,
    en: (count: number) =>
      `Please check: the date of birth is missing for ${counted(count, 'en', 'member')} present.`,
  },
  orderUnconfirmed: {
    fr: 'Il n’est pas confirmé que l’ordre des vice-présidents s’applique en cas de déport du président.',
    en: 'It has not been confirmed that the vice-presidents’ order of precedence applies when the president is recused.',
  },
  electedForAccounts: {
    fr: 'Pour les comptes, notez le membre élu par le conseil (L2121-14 CGCT).',
    en: 'For the accounts, record the member elected by the council (L2121-14 CGCT).',
  },
  noProposal: {
    fr: 'Aucun des vice-présidents enregistrés ne peut présider. Indiquez le membre choisi par le conseil (L2122-17 CGCT).',
    en: 'None of the vice-presidents on record can chair. Record the member chosen by the council (L2122-17 CGCT).',
  },
  noEldest: {
    fr: 'Jusqu’à l’élection du président, le doyen d’âge préside (L2122-8, L5211-9 CGCT). Aucune date de naissance n’est connue.',
    en: 'The eldest member chairs until the president is elected (L2122-8, L5211-9 CGCT). No dates of birth have been entered.',
  },
  chairRest: {
    fr: 'Appliquer aussi aux autres points restants',
    en: 'Also apply to the other remaining items',
  },
  chairReason: { fr: 'Motif', en: 'Reason' },
  chairReasonHint: {
    fr: 'Indiquez un motif si vous choisissez un autre membre : écarter un vice-président disponible peut rendre les délibérations irrégulières.',
    en: 'Give a reason if you choose another member: passing over an available vice-president can make the resolutions unlawful.',
  },
  setChair: { fr: 'Enregistrer le président de séance', en: 'Save the chair' },
  kinds: { fr: 'Nature des points', en: 'Item types' },
  kindsLead: {
    fr: 'Les comptes sont votés en l’absence du président (L2121-14 CGCT). Une élection ou un budget primitif ne peut pas être voté en visioconférence (L5211-11-1). La nature d’un point est modifiable jusqu’à son vote.',
    en: 'The president leaves during the vote on the accounts (L2121-14 CGCT). Elections and the initial budget cannot be voted on by video (L5211-11-1). An item’s type can be changed until it is voted on.',
  },
  kindOfItem: { fr: 'Nature', en: 'Type' },
  classify: { fr: 'Enregistrer la nature du point', en: 'Save the item type' },
  mode: { fr: 'Mode de scrutin', en: 'Voting method' },
  modePublic: { fr: 'Scrutin public', en: 'Roll-call vote' },
  modePublicHint: {
    fr: 'Chaque membre vote depuis sa place, en son nom et, s’il détient un pouvoir, au nom de son mandant. Les noms sont publiés.',
    en: 'Members vote from their seats, in their own name and on behalf of any member whose proxy they hold. Names are published.',
  },
  modeCommitteeHint: {
    fr: 'Chaque membre vote depuis sa place. Les noms figurent au procès-verbal, qui n’est pas public.',
    en: 'Members vote from their seats. Names are recorded in the minutes, which are not public.',
  },
  modeOrdinary: { fr: 'Vote ordinaire', en: 'Ordinary vote' },
  modeOrdinaryHint: {
    fr: 'À main levée : le secrétariat compte les voix contre et les abstentions.',
    en: 'By show of hands. The secretariat counts votes against and abstentions.',
  },
  modeSecret: { fr: 'Scrutin secret', en: 'Secret ballot' },
  modeSecretHint: {
    fr: 'Chaque membre vote depuis sa place. Les bulletins sont anonymes.',
    en: 'Members vote from their seats. Votes are anonymous.',
  },
  countTitle: { fr: 'Décompte à main levée', en: 'Show of hands count' },
  countRoom: {
    fr: (own: number, represented: number) =>
      `${own + represented} voix dans la salle : ${own} présent${own > 1 ? 's' : ''} et ${represented} représenté${represented > 1 ? 's' : ''}.`,
    en: (own: number, represented: number) =>
      `${counted(own + represented, 'en', 'vote')} in the room: ${own} present and ${represented} represented.`,
  },
  countAgainst: { fr: 'Voix contre', en: 'Votes against' },
  countAbstain: { fr: 'Abstentions', en: 'Abstentions' },
  countNone: { fr: 'Ne prennent pas part', en: 'Not taking part' },
  countChair: { fr: 'Vote du président de séance', en: 'Chair’s vote' },
  countChairNone: { fr: 'N’a pas pris part, ou non noté', en: 'Took no part, or not recorded' },
  enterAndClose: { fr: 'Enregistrer le décompte et clore', en: 'Save the count and close' },
  enter: { fr: 'Enregistrer le décompte', en: 'Save the count' },
  derived: {
    fr: (pour: number, against: number, abstain: number) =>
      `Total : ${pour} pour, ${against} contre, ${abstain} abstention${abstain > 1 ? 's' : ''}.`,
    en: (pour: number, against: number, abstain: number) =>
      `Total: ${pour} for, ${against} against, ${abstain} abstention${abstain === 1 ? '' : 's'}.`,
  },
  correct: {
    fr: 'Si le décompte est contesté, corrigez-le avant la clôture du scrutin.',
    en: 'If anyone disputes the count, correct it before closing the vote.',
  },
  contest: {
    fr: 'Ce décompte peut être contesté jusqu’à la clôture.',
    en: 'This count can be disputed until the vote is closed.',
  },
  notEntered: { fr: 'Aucun décompte n’est encore saisi.', en: 'No count entered yet.' },
  byHand: {
    fr: 'Vote à main levée : levez la main, le secrétariat compte.',
    en: 'This vote is by show of hands. Raise your hand and the secretariat will count the votes.',
  },
  onBehalf: {
    fr: (seat: Named) => `Par pouvoir, pour ${seat.name ?? `le siège ${seat.number}`}`,
    en: (seat: Named) => `By proxy, for ${inEnglish(seat)}`,
  },
  forSeat: {
    fr: (seat: Named) => ` pour ${seat.name ?? `le siège ${seat.number}`}`,
    en: (seat: Named) => ` for ${inEnglish(seat)}`,
  },
  castBy: {
    fr: (holder: number) =>
      `Vote exprimé par le membre du siège ${holder}, qui détenait votre pouvoir ; vous pouvez le remplacer.`,
    en: (holder: number) => `This vote was cast by your proxy holder in seat ${holder}. You can replace it.`,
  },
  secretLegend: { fr: 'Votre bulletin secret', en: 'Your secret ballot' },
  blank: { fr: 'Blanc', en: 'Blank' },
  letterBlank: { fr: 'B', en: 'B' },
  confirmSecret: {
    fr: 'Je confirme : un bulletin secret ne peut pas être modifié.',
    en: 'I understand that a secret vote cannot be changed.',
  },
  inTheBox: { fr: 'Votre bulletin est dans l’urne', en: 'Your vote has been cast' },
  inTheBoxHint: {
    fr: 'Votre vote est secret : il n’est affiché nulle part.',
    en: 'Your vote is secret and is not shown anywhere.',
  },
  recusedHere: {
    fr: 'Vous avez déclaré un intérêt : vous ne prenez pas part à ce point, même avec un pouvoir.',
    en: 'You declared an interest, so you cannot take part in this item, even as a proxy holder.',
  },
  withdrawnHere: {
    fr: 'Vous vous retirez pendant le vote des comptes (L2121-14 CGCT).',
    en: 'You must leave during the vote on the accounts (L2121-14 CGCT).',
  },
  ownGiven: {
    fr: ({ name, number }: Named) =>
      `Vous avez donné pouvoir ${name ? `à ${name}` : `au siège ${number}`}. Il cesse dès que vous arrivez.`,
    en: (holder: Named) => `You gave a proxy to ${inEnglish(holder)}. It lapses as soon as you arrive.`,
  },
  ownHeld: {
    fr: ({ name, number }: Named) =>
      `Vous détenez le pouvoir ${name ? de(name) : `du siège ${number}`} : vous voterez aussi en son nom.`,
    en: (grantor: Named) =>
      `You hold a proxy for ${inEnglish(grantor)}, so you will also vote on their behalf.`,
  },
  ownGive: { fr: 'Donner pouvoir', en: 'Give a proxy' },
  ownRevoke: { fr: 'Révoquer mon pouvoir', en: 'Revoke my proxy' },
  ownInterest: { fr: 'Déclarer un intérêt', en: 'Declare an interest' },
  ownInterestFor: {
    fr: (rank: number) => `Je déclare un intérêt au point ${rank}`,
    en: (rank: number) => `Declare an interest in item ${rank}`,
  },
  ownTakeBack: {
    fr: (rank: number) => `Je retire ma déclaration au point ${rank}`,
    en: (rank: number) => `Withdraw my declaration on item ${rank}`,
  },
  ownRequest: { fr: 'Demander un scrutin', en: 'Request a ballot' },
  ownAskPublic: { fr: 'Je demande le scrutin public', en: 'Request a roll-call vote' },
  ownAskSecret: { fr: 'Je demande le scrutin secret', en: 'Request a secret ballot' },
  ownAskNone: { fr: 'Je retire ma demande', en: 'Withdraw my request' },
  ownAskedPublic: { fr: 'Vous avez demandé le scrutin public.', en: 'You asked for a roll-call vote.' },
  ownAskedSecret: { fr: 'Vous avez demandé le scrutin secret.', en: 'You asked for a secret ballot.' },
  represented: { fr: 'Membres représentés', en: 'Members represented' },
  representedBy: {
    fr: (grantor: Named, holder: Named) =>
      `${grantor.name ?? `siège ${grantor.number}`} par ${holder.name ?? `le siège ${holder.number}`}`,
    en: (grantor: Named, holder: Named) => `${inEnglish(grantor)} represented by ${inEnglish(holder)}`,
  },
  blanks: { fr: 'Blancs', en: 'Blank' },
  nulls: { fr: 'Nuls', en: 'Spoilt' },
  secretNote: {
    fr: 'Scrutin secret : aucun nom n’est enregistré.',
    en: 'Secret ballot: no names are recorded.',
  },
  ordinaryNote: {
    fr: 'Vote ordinaire : les voix contre et les abstentions sont comptées en séance. Toutes les autres voix sont considérées comme favorables.',
    en: 'Ordinary vote: abstentions and votes against are counted in the room. All remaining votes are treated as votes in favour.',
  },
  recusedNote: {
    fr: (count: number) =>
      count > 1
        ? `${count} membres ne prennent part ni au débat ni au vote : ils ont déclaré un intérêt, ou donné pouvoir à un membre qui en a déclaré un (L2131-11 CGCT).`
        : 'Un membre ne prend part ni au débat ni au vote : un intérêt est déclaré (L2131-11 CGCT).',
    en: (count: number) =>
      `${count} member${count === 1 ? '' : 's'} take${count === 1 ? 's' : ''} no part in the debate or the vote because they or their proxy holder declared an interest (L2131-11 CGCT).`,
  },
} as const;
