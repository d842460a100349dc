import type { Lang, Said } from '#kit/base/i18n.ts';
import { formatInstant } from '#kit/dates/instant.ts';
import { numberWords } from '../core/number-words.rules.ts';
import { capitalised } from '../core/wording.rules.ts';
import { postsRefusalWords } from '../law/item-kind.messages.ts';
import { substituteRefusalWords } from '../members/substitutes.messages.ts';
import type { AmendmentGuard, NominationGuard } from '../model/item-state.rules.ts';
import { excusesFinal } from '../model/messages.ts';
import type { DebateRefusal, NominationRefusal, RefusalCode, Refused } from '../model/refusals.rules.ts';
import { quorumSentence } from './quorum-alarm.rules.ts';

/** What is wrong in the debate and what to do, by code. */
export const debateRefusalWords: Readonly<Record<DebateRefusal | AmendmentGuard | 'INTEREST_KNOWN', Said>> = {
  INTEREST_KNOWN: {
    fr: 'Vous n’avez pas déclaré cet intérêt vous-même. Seul le secrétariat peut le retirer.',
    en: 'You did not declare this interest yourself. Only the secretariat can remove it.',
  },
  PRESENCE_CODE_MISSING: {
    fr: 'Saisissez le code affiché sur l’écran de la salle.',
    en: 'Enter the code shown on the hall screen.',
  },
  PRESENCE_CODE_WRONG: {
    fr: 'Ce code est incorrect. Vérifiez l’écran de la salle, ou faites noter votre arrivée par le secrétariat.',
    en: 'This code is incorrect. Check the hall screen, or ask the secretariat to record your arrival.',
  },
  PRESENCE_CODE_OLD: {
    fr: 'Ce code n’est plus valable. Saisissez le nouveau code affiché sur l’écran de la salle.',
    en: 'This code has expired. Enter the new code shown on the hall screen.',
  },
  PRESENCE_CODE_NOT_DRAWN: {
    fr: 'Aucun code n’est encore affiché : faites noter votre arrivée par le secrétariat.',
    en: 'No code is shown yet. Ask the secretariat to record your arrival.',
  },
  PRESENCE_CODE_TOO_MANY: {
    fr: 'Cinq codes incorrects ont été saisis. Demandez au secrétariat d’enregistrer votre arrivée ou de générer un nouveau code.',
    en: 'You entered five incorrect codes. Ask the secretariat to record your arrival or generate a new code.',
  },
  ALREADY_ON_LIST: {
    fr: 'Ce membre est déjà sur la liste des orateurs.',
    en: 'This member is already on the list of speakers.',
  },
  SPEECH_NOT_YOURS: {
    fr: 'Cette inscription n’est pas la vôtre. Vous ne pouvez retirer que votre propre demande.',
    en: 'This request is not yours. You can only withdraw your own.',
  },
  LIST_END: {
    fr: 'L’orateur est déjà en début ou en fin de liste, ou n’y figure plus.',
    en: 'The speaker is already at the top or bottom of the list, or is no longer on it.',
  },
  TIME_INVALID: {
    fr: 'Saisissez une durée de 0 à 240 minutes, par exemple 4 ou 4:30. Laissez vide pour ne pas fixer de limite.',
    en: 'Enter a time from 0 to 240 minutes, for example 4 or 4:30. Leave blank for no limit.',
  },
  AMENDMENT_TEXT_MISSING: {
    fr: 'Saisissez le texte de l’amendement.',
    en: 'Enter the text of the amendment.',
  },
  AMENDMENT_TEXT_TOO_LONG: {
    fr: 'Le texte dépasse 20 000 caractères : joignez-le comme pièce et résumez-le ici.',
    en: 'The text is longer than 20,000 characters. Attach it as a document and summarise it here.',
  },
  AMENDMENT_AUTHOR_MISSING: {
    fr: 'Indiquez qui dépose l’amendement : soit un membre, soit un groupe.',
    en: 'Choose either a member or a group as the author of the amendment.',
  },
  AMENDMENT_TO_NOMINATION: {
    fr: 'Une nomination ne peut pas être amendée. Pour proposer une personne, ajoutez une candidature.',
    en: 'An appointment cannot be amended. To propose someone, add a candidate.',
  },
  AMENDMENT_TOO_LATE: {
    fr: 'Ce point ne peut plus être amendé, car le vote a commencé ou le point est terminé.',
    en: 'This item can no longer be amended because voting has started or the item is finished.',
  },
  AMENDMENT_PENDING: {
    fr: 'Un amendement est encore en attente. Mettez-le aux voix ou retirez-le avant de voter le texte.',
    en: 'An amendment is still pending. Vote on it or withdraw it before the main text.',
  },
  AMENDMENT_VOTING: {
    fr: 'Un vote est en cours sur un amendement. Proclamez d’abord le résultat ou annulez le scrutin.',
    en: 'An amendment is being voted on. Announce the result or cancel the ballot first.',
  },
  PARENT_NOT_UNDER_DISCUSSION: {
    fr: 'Le point amendé n’est pas en discussion : ouvrez-le d’abord.',
    en: 'The item this amendment relates to is not under discussion. Open it first.',
  },
  REQUESTERS_TOO_FEW: {
    fr: 'Le huis clos doit être demandé par cinq membres au moins, ou par le président.',
    en: 'A closed session must be requested by at least five members, or by the chair.',
  },
  REQUESTER_ABSENT: {
    fr: 'Un des demandeurs n’est pas noté présent.',
    en: 'One of the requesting members is not marked as present.',
  },
  CLOSED_SESSION_UNDER_WAY: {
    fr: 'La séance se tient déjà à huis clos.',
    en: 'The meeting is already in closed session.',
  },
  CLOSED_SESSION_NONE: {
    fr: 'La séance n’est pas à huis clos.',
    en: 'The meeting is not in closed session.',
  },
  BALLOT_UNDER_WAY: {
    fr: 'Un scrutin est en cours : proclamez d’abord le résultat ou annulez le scrutin.',
    en: 'A ballot is in progress. Announce the result or cancel it first.',
  },
  COUNTS_UNREADABLE: {
    fr: 'Saisissez trois nombres : pour, contre, abstentions.',
    en: 'Enter three numbers: for, against, abstentions.',
  },
  COUNTS_ABOVE_PRESENT: {
    fr: 'Il y a plus de voix que de membres présents ou représentés : recomptez.',
    en: 'There are more votes than members present or represented: count again.',
  },
  COUNTS_TO_CONFIRM: {
    fr: 'Des membres présents ou représentés n’ont pas été comptés : recomptez, ou confirmez qu’ils n’ont pas pris part au vote.',
    en: 'Some members present or represented have not been counted. Count again, or confirm that they did not take part in the vote.',
  },
};

/** The sentences that carry a number; null for the others. */
export function sayCounted(
  refused: { readonly code: string; readonly count?: number },
  lang: Lang,
): string | null {
  const { code, count } = refused;
  if (count === undefined) return null;
  const words = counted[code as keyof typeof counted];
  return words ? words(count)[lang] : null;
}

const counted = {
  REQUESTERS_TOO_FEW: (members: number): Said => ({
    fr: `Le huis clos doit être demandé par ${numberWords(members, 'masculine')} membres au moins, ou par le président.`,
    en: `A closed session must be requested by at least ${members} members, or by the chair.`,
  }),
  PRESENCE_CODE_WRONG: (left: number): Said => ({
    fr: `${debateRefusalWords.PRESENCE_CODE_WRONG.fr} ${left === 0 ? 'Il ne vous reste aucun essai.' : `Il vous reste ${left} essai${left > 1 ? 's' : ''}.`}`,
    en: `${debateRefusalWords.PRESENCE_CODE_WRONG.en} ${left === 0 ? 'You have no attempts left.' : `You have ${left} ${left === 1 ? 'attempt' : 'attempts'} left.`}`,
  }),
  COUNTS_ABOVE_PRESENT: (over: number): Said => ({
    fr: `Le total dépasse de ${over} voix le nombre de membres présents ou représentés. Recomptez.`,
    en: `The count is ${over} ${over === 1 ? 'vote' : 'votes'} higher than the number of members present or represented. Count again.`,
  }),
  COUNTS_TO_CONFIRM: (missing: number): Said => ({
    fr: `${missing} membre${missing > 1 ? 's' : ''} présent${missing > 1 ? 's' : ''} ou représenté${missing > 1 ? 's' : ''} n’${missing > 1 ? 'ont pas été comptés' : 'a pas été compté'} : recomptez, ou confirmez qu’${missing > 1 ? 'ils n’ont' : 'il n’a'} pas pris part au vote.`,
    en: `${missing} member${missing === 1 ? '' : 's'} present or represented ${missing === 1 ? 'has' : 'have'} not been counted. Count again, or confirm that they did not take part in the vote.`,
  }),
};

/** What is wrong in a nomination and what to do, by code. */
export const nominationRefusalWords: Readonly<
  Record<NominationRefusal | Exclude<NominationGuard, 'VIDEO_ITEM_EXCLUDED'> | 'NOMINATION_BY_PAPER', Said>
> = {
  NOMINATION_NEEDS_TWO: {
    fr: 'Moins de deux candidatures sont enregistrées. Ajoutez les candidats. Un candidat unique est nommé sans scrutin, sauf à la présidence et au bureau.',
    en: 'There are fewer than two candidates. Add the candidates first. A sole candidate is appointed without a ballot, except as president or to the executive committee.',
  },
  NOMINATION_NOT_NOTED: {
    fr: 'Le conseil ne peut pas se contenter de prendre acte d’une nomination. Un vote est nécessaire, sauf s’il n’y a qu’un candidat.',
    en: 'An appointment cannot simply be noted. It needs a vote, unless there is only one candidate.',
  },
  CANDIDACY_NOT_SINGLE: {
    fr: 'Une nomination sans scrutin n’est possible qu’avec une seule candidature par poste, avant le premier tour, et jamais pour le président ou le bureau.',
    en: 'An appointment without a ballot is only possible with a sole candidate for each post, before the first round, and never for the president or the executive committee.',
  },
  NOBODY_ELECTED: {
    fr: 'Personne n’est élu à ce tour : proclamez le résultat, puis lancez le tour suivant.',
    en: 'Nobody was elected in this round. Announce the result, then start the next round.',
  },
  ROUND_ELECTS: {
    fr: 'Ce tour est décisif : proclamez le résultat.',
    en: 'This round is decisive. Announce the result.',
  },
  BIRTH_DATE_UNKNOWN: {
    fr: 'Des candidats sont en tête à égalité au troisième tour : le plus âgé est élu. Saisissez leurs dates de naissance.',
    en: 'The third round is tied, so the oldest candidate is elected. Enter the dates of birth of the tied candidates.',
  },
  NOMINATION_BY_PAPER: {
    fr: 'Le vote à main levée n’est pas disponible pour une nomination. Choisissez le scrutin public.',
    en: 'A show of hands is not available for an appointment. Choose a roll-call vote.',
  },
  POST_MISSING: {
    fr: 'Saisissez le poste à pourvoir, en 200 caractères au plus.',
    en: 'Enter the post to be filled, in 200 characters or fewer.',
  },
  ...postsRefusalWords,
  KIND_AFTER_VOTE: {
    fr: 'La nature et les postes d’un point ne peuvent plus changer une fois le point voté ou clos. Si un scrutin est en cours, annulez-le d’abord.',
    en: 'An item’s type and posts cannot change once it has been voted on or closed. If a ballot is under way, cancel it first.',
  },
  KIND_WITH_AMENDMENTS: {
    fr: 'Ce point a des amendements : il reste une délibération tant qu’ils ne sont pas retirés.',
    en: 'This item has amendments, so it remains a resolution until they are withdrawn.',
  },
  CANDIDATE_ELECTED: {
    fr: 'Cette personne est déjà élue : sa candidature ne peut plus être retirée.',
    en: 'This person is already elected and can no longer withdraw.',
  },
  BIRTH_DATE_USED: {
    fr: 'Cette date de naissance a départagé un tour déjà proclamé. Elle ne peut plus changer.',
    en: 'This date of birth settled a round that has been announced. It can no longer change.',
  },
  ROUND_CHANGED: {
    fr: 'Ce tour a déjà été proclamé. Vérifiez le poste et le tour affichés avant d’enregistrer.',
    en: 'That round has already been announced. Check the post and the round shown before saving.',
  },
  POSTS_REMAIN: {
    fr: 'D’autres postes restent à pourvoir : proclamez le résultat du tour.',
    en: 'More posts remain to be filled. Announce the result of the round.',
  },
  POST_FILLED: {
    fr: 'Un poste est déjà pourvu. Seuls les postes restants peuvent être reportés.',
    en: 'A post is already filled. Only the remaining posts can be postponed.',
  },
  NO_POST_FILLED: {
    fr: 'Aucun poste n’est pourvu. Reportez le point entier.',
    en: 'No post is filled. Postpone the whole item.',
  },
  ELECTION_BY_CANDIDATE: {
    fr: 'Un vote pour ou contre n’élit personne. Annulez ce scrutin, puis saisissez les candidats.',
    en: 'A vote for or against elects nobody. Cancel this ballot, then enter the candidates.',
  },
  NOT_A_NOMINATION: { fr: 'Ce point n’est pas une nomination.', en: 'This item is not an appointment.' },
  CANDIDATE_NAME_MISSING: {
    fr: 'Saisissez le nom du candidat, en 120 caractères au plus.',
    en: 'Enter the candidate’s name, in 120 characters or fewer.',
  },
  CANDIDATE_ALREADY_NOTED: {
    fr: 'Ce candidat est déjà enregistré pour ce poste. S’il s’est retiré, vous pouvez rétablir sa candidature.',
    en: 'This candidate is already listed for this post. If they withdrew, you can reinstate them.',
  },
  CANDIDATE_UNKNOWN: {
    fr: 'Cette personne n’est pas candidate à ce tour.',
    en: 'This person is not a candidate in this round.',
  },
  CANDIDATE_MISSING: {
    fr: 'Choisissez un candidat, ou aucun.',
    en: 'Choose a candidate, or none.',
  },
  CANDIDACIES_NOT_NOW: {
    fr: 'Les candidatures ne peuvent être ajoutées ou retirées qu’avant le vote ou entre deux tours.',
    en: 'Candidates can only be added or withdrawn before the vote or between rounds.',
  },
  CANDIDACY_STEP_NOT_NOW: {
    fr: 'Cette modification de la candidature est déjà enregistrée.',
    en: 'This change to the candidate’s status is already recorded.',
  },
  BIRTH_DATE_INVALID: {
    fr: 'Saisissez une date de naissance valide.',
    en: 'Enter a valid date of birth.',
  },
  BIRTH_DATE_FUTURE: {
    fr: 'La date de naissance ne peut pas être dans le futur.',
    en: 'The date of birth is in the future.',
  },
  SECRECY_NOT_NOW: {
    fr: 'Cette décision ne peut être prise que pendant la discussion de la nomination.',
    en: 'This can only be decided while the appointment is under discussion.',
  },
  SECRECY_TEXT_UNCHECKED: {
    fr: 'Vérifiez d’abord qu’aucun texte n’impose le scrutin secret pour ce poste.',
    en: 'First check that no law requires a secret ballot for this post.',
  },
  VOTES_OVER_BALLOTS: {
    fr: 'Le total dépasse le nombre de membres qui n’ont pas voté.',
    en: 'The total is higher than the number of members who have not voted.',
  },
};

/** What is wrong and what to do, by code. The quorum's sentence carries its numbers and is made apart. */
export const refusalWords: Readonly<Record<RefusalCode, Said>> = {
  ...nominationRefusalWords,
  NOTICE_TOO_SHORT: { fr: 'Le délai de convocation est trop court.', en: 'The notice period is too short.' },
  QUORUM_NOT_REACHED: { fr: 'Le quorum n’est pas atteint.', en: 'There is no quorum.' },
  QUORUM_REACHED: {
    fr: 'Le quorum est atteint : ouvrez la séance.',
    en: 'The quorum has been reached. Open the meeting.',
  },
  QUORUM_NOT_REQUIRED: {
    fr: 'Aucun quorum n’est exigé pour les points repris : ouvrez la séance.',
    en: 'No quorum is required for the items carried over. Open the meeting.',
  },
  SITTING_NOT_DUE: {
    fr: 'La séance ne peut pas se tenir avant la date fixée par la convocation',
    en: 'The meeting cannot be held before the date given in the meeting notice',
  },
  PERSONAL_VOTES_ONLY: {
    fr: 'Dans ce comité, chaque membre vote lui-même, au scrutin public. Les pouvoirs, le vote à main levée et le scrutin secret ne sont pas autorisés.',
    en: 'In this committee each member votes in person, by roll call. Proxies, shows of hands and secret ballots are not allowed.',
  },
  BROADCAST_MISSING: {
    fr: 'Saisissez le lien de la diffusion en direct avant d’ouvrir une séance en visioconférence.',
    en: 'Enter the live broadcast link before opening a video meeting.',
  },
  URGENCY_NOT_RULED: {
    fr: 'Le conseil ne s’est pas encore prononcé sur l’urgence : enregistrez d’abord sa décision.',
    en: 'The council has not yet decided whether the meeting is urgent. Record its decision first.',
  },
  ITEM_UNFINISHED: {
    fr: 'Un point est encore ouvert : terminez-le, retirez-le ou reportez-le d’abord.',
    en: 'An item is still open: finish, withdraw or postpone it first.',
  },
  SITTING_NOT_OPEN: { fr: 'La séance n’est pas ouverte.', en: 'The meeting is not open.' },
  ANOTHER_ITEM_OPEN: {
    fr: 'Un autre point est ouvert : terminez-le d’abord.',
    en: 'Another item is open: finish it first.',
  },
  BALLOT_NOT_CLOSED: { fr: 'Le scrutin n’est pas clos.', en: 'The ballot is not closed.' },
  BALLOT_NOT_ANNULLED: {
    fr: 'Le résultat est proclamé : il ne peut plus être annulé.',
    en: 'The result has been announced and can no longer be cancelled.',
  },
  BALLOT_NOT_OPEN: {
    fr: 'Ce scrutin n’est pas ouvert : votre bulletin n’a pas été enregistré.',
    en: 'This ballot is not open. Your vote was not recorded.',
  },
  VIDEO_PUBLIC_BALLOT_ONLY: {
    fr: 'En visioconférence, seul le scrutin public est possible.',
    en: 'In a video meeting, only a roll-call vote is possible.',
  },
  VOTER_SEAT_NOT_HELD: {
    fr: 'Cette personne n’occupe aucun siège aujourd’hui.',
    en: 'This person does not currently hold a seat.',
  },
  VOTER_NOT_PRESENT: {
    fr: 'Ce membre n’est pas noté présent : faites d’abord noter l’arrivée.',
    en: 'This member is not marked as present. Record their arrival first.',
  },
  VOTER_INTERESTED: {
    fr: 'Ce membre a un intérêt dans cette affaire.',
    en: 'This member has an interest in the matter.',
  },
  VOTER_DESIGNATED_BY_LAW: {
    fr: 'Ce membre est un représentant désigné dans l’organisme concerné.',
    en: 'This member represents the council on the body concerned.',
  },
  VOTER_WITHDRAWN_FOR_ACCOUNTS: {
    fr: 'Le président se retire pendant le vote des comptes.',
    en: 'The president withdraws during the vote on the accounts.',
  },
  GRANTOR_SEAT_NOT_HELD: {
    fr: 'Le mandant n’a pas de siège.',
    en: 'The member giving the proxy has no seat.',
  },
  GRANTOR_PRESENT: {
    fr: 'Le mandant est présent et vote lui-même.',
    en: 'The member who gave the proxy is present and votes in person.',
  },
  GRANTOR_RECUSED: {
    fr: 'Le mandant ne prend pas part au vote.',
    en: 'The member who gave the proxy is not taking part in the vote.',
  },
  PROXY_MISSING: { fr: 'Aucun pouvoir écrit n’est enregistré.', en: 'No written proxy is on record.' },
  PROXY_HOLDER_HAS_ANOTHER: {
    fr: 'Ce membre détient déjà un pouvoir.',
    en: 'This member already holds a proxy.',
  },
  PROXY_FOURTH_CONSECUTIVE_SITTING: {
    fr: 'Ce pouvoir a déjà servi trois séances de suite.',
    en: 'This proxy has already been used for three meetings in a row.',
  },
  ITEM_NOT_UNDER_DISCUSSION: {
    fr: 'Ce point n’est pas en discussion.',
    en: 'This item is not under discussion.',
  },
  ANOTHER_SPEAKING: {
    fr: 'Un orateur a déjà la parole : mettez d’abord son intervention en pause ou terminez-la.',
    en: 'Someone is already speaking. Pause or end their speech first.',
  },
  EVENT_NOT_ALLOWED: {
    fr: 'Cette action n’est plus possible : quelqu’un a peut-être agi avant vous. La page a été mise à jour.',
    en: 'This action is no longer possible. Someone else may have acted first. The page has been refreshed.',
  },
  ROLE_NOT_ALLOWED: {
    fr: 'Votre rôle ne permet pas cette action.',
    en: 'Your role does not allow this action.',
  },
  TOO_MANY_WAITING: {
    fr: 'Trop de bulletins sont en attente. Le vôtre n’a pas été enregistré : renvoyez-le dans un instant.',
    en: 'Too many votes are being processed. Yours was not recorded. Send it again in a moment.',
  },
  ALREADY_DONE: { fr: 'C’est déjà fait.', en: 'This is already done.' },
  SITTING_CANCELLED: {
    fr: 'Cette séance est annulée : elle ne peut plus être modifiée.',
    en: 'This meeting is cancelled and can no longer be changed.',
  },
  SEAT_NOT_YOURS: {
    fr: 'Ce siège n’est pas le vôtre. Vous ne pouvez voter que pour votre siège.',
    en: 'This seat is not yours. You can only cast the vote assigned to your own seat.',
  },
  SEAT_UNKNOWN: {
    fr: 'Choisissez un membre de cette assemblée.',
    en: 'Choose a member of this assembly.',
  },
  NO_SEAT: {
    fr: 'Vous n’avez pas de siège dans cette assemblée.',
    en: 'You do not have a seat in this assembly.',
  },
  CHOICE_MISSING: { fr: 'Choisissez pour, contre ou abstention.', en: 'Choose for, against or abstention.' },
  EXCUSES_FINAL: excusesFinal,
  EXCUSE_NEEDS_ABSENCE: {
    fr: 'Cochez un ou plusieurs membres qui ne sont pas venus à la séance.',
    en: 'Tick one or more members who have not come to the meeting.',
  },
  PRESENCE_NOT_NOW: {
    fr: 'Les présences ne peuvent pas être enregistrées : la séance n’est pas convoquée, ou elle est levée.',
    en: 'Attendance cannot be recorded because the meeting has not been convened or is closed.',
  },
  PRESENCE_ALREADY_NOTED: { fr: 'C’est déjà enregistré.', en: 'This is already recorded.' },
  REHEARSAL_ONLY: {
    fr: 'Cette fonction est réservée aux séances d’essai avec des sièges fictifs.',
    en: 'This is only available in a test meeting with fictitious seats.',
  },
  GROUP_UNKNOWN: { fr: 'Ce groupe n’existe pas.', en: 'This group does not exist.' },
  ITEM_NEEDS_VOTE: {
    fr: 'Le conseil ne peut pas se contenter de prendre acte des comptes, du budget, d’une élection ou d’une désignation : un vote est obligatoire.',
    en: 'Accounts, budgets, elections and appointments cannot simply be noted. They need a vote.',
  },
  CHAIR_NOT_ELECTED: {
    fr: 'Le conseil doit d’abord élire le président de séance pour ce point.',
    en: 'The council must first elect a chair for this item.',
  },
  PUBLIC_BALLOT_GRANTED: {
    fr: 'Le scrutin public est demandé par un quart des membres présents.',
    en: 'A quarter of the members present have requested a roll-call vote.',
  },
  SECRET_BALLOT_GRANTED: {
    fr: 'Un tiers des membres présents a demandé le scrutin secret, qui est prioritaire.',
    en: 'A third of the members present have requested a secret ballot, which takes priority.',
  },
  SECRET_NOT_GRANTED: {
    fr: 'Moins d’un tiers des membres présents ont demandé le scrutin secret.',
    en: 'Fewer than a third of the members present have requested a secret ballot.',
  },
  ELECTION_SECRET: {
    fr: 'Cette élection a lieu au scrutin secret. Le conseil ne peut pas y renoncer.',
    en: 'This election requires a secret ballot. The council cannot waive it.',
  },
  ITEM_DECIDES_NOTHING: {
    fr: 'Une information ou une question diverse ne peut être ni votée ni amendée. En cas d’erreur, changez la nature du point.',
    en: 'Information and other business cannot be voted on or amended. If the type is wrong, change it.',
  },
  NOMINATION_SECRET: {
    fr: 'Une nomination se vote au scrutin secret.',
    en: 'An appointment requires a secret ballot.',
  },
  COLLEGES_BY_NAME: {
    fr: 'Les statuts exigent une majorité dans chaque collège : le vote doit donc avoir lieu au scrutin public.',
    en: 'The articles of association require a majority in each member category, so the vote must be by roll call.',
  },
  VIDEO_ITEM_EXCLUDED: {
    fr: 'Ce point ne peut pas se voter en visioconférence.',
    en: 'This item cannot be voted on in a video meeting.',
  },
  VIDEO_SECRET_POSTPONED: {
    fr: 'Le scrutin secret est accordé : le point est reporté à une séance sans visioconférence.',
    en: 'A secret ballot has been granted, so the item is postponed to an in-person meeting.',
  },
  MODE_UNKNOWN: { fr: 'Choisissez un mode de scrutin.', en: 'Choose a voting method.' },
  BALLOT_BY_HAND: {
    fr: 'Ce vote se fait à main levée : le secrétariat compte les voix.',
    en: 'This vote is by show of hands: the secretariat counts the votes.',
  },
  BALLOT_KEY_MISSING: {
    fr: 'Ce scrutin secret ne peut pas être dépouillé : sa clé de chiffrement est introuvable, comme après la restauration d’une sauvegarde. Le président de séance doit annuler le scrutin et faire voter à nouveau.',
    en: 'This secret ballot cannot be counted: its encryption key is missing, as happens after a backup is restored. The chair must cancel the ballot and hold the vote again.',
  },
  ALREADY_IN_THE_BOX: {
    fr: 'Un vote est déjà enregistré pour ce siège. Un bulletin secret ne peut pas être modifié.',
    en: 'A vote is already recorded for this seat. A secret vote cannot be changed.',
  },
  COUNTS_INVALID: {
    fr: 'Saisissez des nombres entiers, de 0 à 999.',
    en: 'Enter whole numbers from 0 to 999.',
  },
  COUNTS_OVER_VOICES: {
    fr: 'Le total dépasse le nombre de voix dans la salle. Recomptez.',
    en: 'The total is higher than the number of votes that can be cast in the room. Count again.',
  },
  COUNT_CHANGED: {
    fr: 'Un autre décompte a été saisi entre-temps. Vérifiez-le, puis corrigez-le si nécessaire.',
    en: 'Another count was entered in the meantime. Check it, then correct it if needed.',
  },
  COUNT_MISSING: {
    fr: 'Notez d’abord les voix contre et les abstentions.',
    en: 'First enter the votes against and the abstentions.',
  },
  PROXY_TO_ONESELF: {
    fr: 'Un membre ne peut pas se donner pouvoir à lui-même.',
    en: 'Members cannot give a proxy to themselves.',
  },
  PROXY_ALREADY_GIVEN: {
    fr: 'Ce membre a déjà donné pouvoir : révoquez d’abord ce pouvoir.',
    en: 'This member has already given a proxy: revoke it first.',
  },
  PROXY_ENDED: { fr: 'Ce pouvoir a déjà pris fin.', en: 'This proxy has already ended.' },
  HOLDER_UNKNOWN: {
    fr: 'Choisissez le membre qui reçoit le pouvoir.',
    en: 'Choose the member who holds the proxy.',
  },
  DATE_INVALID: { fr: 'Saisissez une date valide pour le pouvoir.', en: 'Enter a valid date for the proxy.' },
  WRITTEN_LATER: {
    fr: 'Le pouvoir ne peut pas être daté dans le futur.',
    en: 'A proxy cannot be dated in the future.',
  },
  VOICES_NOT_NOW: {
    fr: 'Les pouvoirs et les déclarations ne peuvent être enregistrés qu’entre la convocation et la levée de la séance.',
    en: 'Proxies and declarations can only be recorded after the meeting is convened and before it is closed.',
  },
  RECUSAL_NOT_NOW: {
    fr: 'Un intérêt doit être déclaré avant que le point soit mis aux voix.',
    en: 'An interest must be declared before the item is put to the vote.',
  },
  RECUSAL_KIND_MISSING: {
    fr: 'Choisissez le type d’intérêt.',
    en: 'Choose the type of interest.',
  },
  REQUEST_NOT_NOW: {
    fr: 'Seul un membre présent peut faire cette demande, pendant la discussion du point.',
    en: 'Only a member who is present can request this, while the item is under discussion.',
  },
  REASON_TOO_LONG: {
    fr: 'Saisissez un motif de 500 caractères au plus.',
    en: 'Enter a reason of 500 characters or fewer.',
  },
  VOTE_ALREADY_STARTED: {
    fr: 'Des voix sont déjà enregistrées pour ce scrutin. Terminez-le, ou annulez-le pour saisir les votes vous-même.',
    en: 'Votes have already been cast in this ballot. Finish the ballot, or cancel it to enter the votes yourself.',
  },
  ENVELOPES_NOT_VOTERS: {
    fr: 'Le nombre d’enveloppes diffère du nombre de votants. Recomptez, vérifiez les présences ou cochez les membres qui n’ont pas voté.',
    en: 'The number of envelopes differs from the number of voters. Count again, check attendance or tick the members who did not vote.',
  },
  PAPERS_NOT_ENVELOPES: {
    fr: 'Le total des bulletins diffère du nombre d’enveloppes. Recomptez : une enveloppe vide compte comme un bulletin blanc.',
    en: 'The number of ballot papers does not match the number of envelopes. Count again. An empty envelope counts as a blank vote.',
  },
  CHAIR_ONLY: {
    fr: 'Dans ce comité, seul le président de séance peut enregistrer une décision. Demandez-lui de le faire depuis la page « Bureau du président ».',
    en: 'In this committee only the chair can record a decision. Ask them to do it on the “Chair’s desk” page.',
  },
  NO_VOICE: {
    fr: 'Ce membre ne vote pas sur ce point : il est absent et n’est pas représenté, ou il est en déport.',
    en: 'This member has no vote on this item: they are absent without a proxy, or recused.',
  },
  CHAIR_MISSING: {
    fr: 'Personne ne préside ce point. Notez d’abord qui préside.',
    en: 'Nobody is chairing this item. Record the chair first.',
  },
  CHAIR_NOT_PRESENT: {
    fr: 'Le président de séance doit être présent et pouvoir prendre part à ce point.',
    en: 'The chair must be present and allowed to take part in this item.',
  },
  KIND_UNKNOWN: {
    fr: 'Choisissez la nature du point.',
    en: 'Choose the type of item.',
  },
  ITEM_UNKNOWN: { fr: 'Ce point n’existe pas.', en: 'This item does not exist.' },
  MINUTES_INVALID: {
    fr: 'Saisissez une durée de 1 à 240 minutes.',
    en: 'Enter a time from 1 to 240 minutes.',
  },
  ...debateRefusalWords,
  ...substituteRefusalWords,
};

/** A refusal in a sentence: « Quorum de 63 non atteint (62 présents). » */
export function sayRefusal(refused: Refused, lang: Lang): string {
  if (refused.code === 'QUORUM_NOT_REACHED' && refused.quorum) {
    const sentence = quorumSentence({ ...refused.quorum, proxies: 0 })[lang];
    return `${capitalised(sentence)}.`;
  }
  if (refused.plannedAt)
    return `${refusalWords[refused.code][lang]}, ${formatInstant(refused.plannedAt, lang)}.`;
  return sayCounted(refused, lang) ?? refusalWords[refused.code][lang];
}
