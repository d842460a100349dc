import { closingRefusals } from '#intake/public.ts';
import type { Result } from '#kit/base/result.ts';
import { registrationRefusals } from '#kit/fields/registration.messages.ts';
import type { FieldRefusal } from '#kit/forms/form-reader.ts';
import { siretRefusals } from '#kit/forms/read-siret.ts';
import type { Objection } from '#kit/http/objection.ts';
import { voidVotes } from '../model/committee.rules.ts';

export type FundingRefusal = keyof typeof fundingRefusals | FieldRefusal;

export type FundingAnswer = Promise<Result<unknown, Objection<FundingRefusal>>>;

export const fundingRefusals = {
  NO_LATE_REPORT: { fr: 'Aucun rapport n’est en retard.', en: 'No report is late.' },
  REMINDED_TODAY: {
    fr: 'Ce bénéficiaire a déjà été relancé aujourd’hui.',
    en: 'This beneficiary has already been reminded today.',
  },
  TOTAL_FALLS: {
    fr: 'Ce total est inférieur au précédent. Ajoutez les années précédentes, ou confirmez la baisse ci-dessous.',
    en: 'This total is lower than the previous one. Add the earlier years, or confirm the fall below.',
  },
  FALL_UNCONFIRMED: {
    fr: 'Un total publié va baisser. Confirmez la baisse, ou renvoyez le rapport.',
    en: 'A published total will fall. Confirm the fall, or return the report.',
  },
  FEWER_THAN_NAMED: {
    fr: 'Votre liste en nomme {text}. Saisissez au moins ce nombre, ou corrigez la liste.',
    en: 'Your list names {text}. Enter at least that number, or correct the list.',
  },
  ...closingRefusals,
  OVER_ENVELOPE: {
    fr: 'Il faudrait {amount} d’autorisations d’engagement ; il en reste {limit} dans le fonds.',
    en: 'This requires {amount} in commitment authorisations, but the fund has only {limit} left.',
  },
  OVER_CREDITS: {
    fr: 'Il faudrait {amount} de crédits de paiement ; il en reste {limit} dans le fonds.',
    en: 'This requires {amount} in payment appropriations, but the fund has only {limit} left.',
  },
  OVER_BALANCE: {
    fr: 'Cette opération porte sur {amount}, mais il ne reste que {limit}.',
    en: 'This transaction is for {amount}, but only {limit} is left.',
  },
  OVER_TRANCHE: {
    fr: 'Ce montant dépasse celui de la tranche décidée.',
    en: 'This amount exceeds the approved instalment.',
  },
  OVERDRAWN_THAT_DAY: {
    fr: 'Le solde est insuffisant à cette date ou à une date ultérieure.',
    en: 'The balance is too low on this date or a later one.',
  },
  PERIOD_CLOSED: {
    fr: 'Les comptes sont clos jusqu’au {day} inclus. Choisissez une date ultérieure.',
    en: 'The accounts are closed up to and including {day}. Choose a later date.',
  },
  ALREADY_CLOSED: {
    fr: 'Ce jour est déjà dans une période close.',
    en: 'This day is already in a closed period.',
  },
  DAY_NOT_OVER: { fr: 'Choisissez une date antérieure à aujourd’hui.', en: 'Choose a date before today.' },
  DAY_BEFORE: { fr: 'Choisissez le {day} ou une date ultérieure.', en: 'Choose {day} or a later date.' },
  BEFORE_ITS_CAUSE: {
    fr: 'Cette date est antérieure à l’écriture d’origine.',
    en: 'This date is before the original entry.',
  },
  ALREADY_REVERSED: { fr: 'Cette écriture est déjà contre-passée.', en: 'This entry is already reversed.' },
  REVERSAL_OF_REVERSAL: {
    fr: 'Une contre-passation ne peut pas être contre-passée. Saisissez de nouveau l’opération d’origine.',
    en: 'A reversal cannot be reversed. Enter the original transaction again.',
  },
  ORDER_IS_VOIDED: {
    fr: 'Un ordre de paiement ne peut pas être contre-passé. Annulez-le ou préparez-en un nouveau.',
    en: 'A payment order cannot be reversed. Cancel it or prepare a new one.',
  },
  ORDER_SETTLED: {
    fr: 'Cet ordre est déjà payé ou annulé.',
    en: 'This payment order has already been paid or cancelled.',
  },
  FOUR_EYES: {
    fr: 'Le paiement doit être approuvé par une autre personne que celle qui l’a préparé ou qui a saisi le compte.',
    en: 'The payment must be approved by someone who did not prepare it or enter the bank account.',
  },
  CONDITION_NOT_MET: {
    fr: 'La condition de cette tranche n’est pas remplie : il faut d’abord un rapport accepté.',
    en: 'This instalment cannot be paid until a report has been accepted.',
  },
  OTHER_BOOKS: {
    fr: 'Les transferts entre comptes d’essai et comptes réels sont impossibles.',
    en: 'You cannot transfer between test and real accounts.',
  },
  BUSY: {
    fr: 'Trop d’écritures sont en attente. Rien n’a été enregistré. Réessayez.',
    en: 'Too many entries are waiting to be processed. Nothing was saved. Try again.',
  },
  NAME_TAKEN: {
    fr: 'Ce nom est déjà utilisé. Ajoutez l’année, par exemple.',
    en: 'This name is taken. Add the year, for example.',
  },
  EMAIL_INVALID: {
    fr: 'Saisissez une adresse de la forme nom@exemple.fr.',
    en: 'Enter an address such as name@example.org.',
  },
  DEMO_ADDRESS: {
    fr: 'En démonstration, utilisez une adresse en .invalid.',
    en: 'In a demo, use an address that ends in .invalid.',
  },
  IBAN_INVALID: {
    fr: 'Cet IBAN n’est pas valide (clé ou longueur). Vérifiez-le sur le relevé d’identité bancaire.',
    en: 'This IBAN has the wrong check digits or length. Check it against your bank details.',
  },
  ACCOUNT_IN_USE: {
    fr: 'Ce fonds a déjà des ordres de paiement : son IBAN ne peut plus être modifié.',
    en: 'This fund already has payment orders, so its IBAN cannot be changed.',
  },
  ...siretRefusals,
  SIRET_AWAITED: {
    fr: 'Le demandeur n’a pas encore donné son SIRET. Sans lui, l’aide ne peut pas être attribuée ni sa convention émise.',
    en: 'The applicant has not given a SIRET yet. Without it, the award cannot be made and its agreement cannot be issued.',
  },
  COMPANY_EXISTS: {
    fr: 'Vous avez saisi un SIRET ou une immatriculation. Décochez cette case, ou effacez-les.',
    en: 'You have entered a SIRET or a registration number. Untick this box, or clear them.',
  },
  ...registrationRefusals,
  IBAN_AND_NUMBER: {
    fr: 'Saisissez soit un IBAN, soit un numéro de compte et sa banque.',
    en: 'Enter either an IBAN, or an account number and its bank.',
  },
  NAME_NOT_WRITABLE: {
    fr: 'Ce nom ne contient aucune lettre ni aucun chiffre utilisable dans un virement. Saisissez le nom qui figure sur le relevé d’identité bancaire.',
    en: 'This name contains no letters or digits that can be used in a bank transfer. Enter the name as it appears on the bank details.',
  },
  CURRENCY_INVALID: {
    fr: 'Saisissez le code à trois lettres d’une devise autre que l’euro, par exemple USD.',
    en: 'Enter the three-letter code of a currency other than the euro, for example USD.',
  },
  NUMBER_INVALID: {
    fr: 'Saisissez un nombre supérieur à zéro, sans symbole.',
    en: 'Enter a number above zero, without a symbol.',
  },
  CURRENCY_DECIMALS: {
    fr: 'Ce montant a trop de décimales. Maximum pour cette devise : {text}.',
    en: 'This amount has too many decimal places. The maximum for this currency is {text}.',
  },
  NUMBER_UNCLEAR: {
    fr: 'Ce nombre est ambigu : le séparateur peut indiquer des milliers ou des décimales. Saisissez la valeur en euros, écrivez les milliers sans séparateur, ou ajoutez un zéro après la dernière décimale du taux.',
    en: 'This number is ambiguous. Enter the value in euros, remove the thousands separator, or add a zero after the last decimal of the exchange rate.',
  },
  RATE_MISMATCH: {
    fr: 'Ce montant et ce taux donnent {amount}, soit plus de {share} d’écart. Vérifiez que vous avez saisi le taux pour 1 €.',
    en: 'At this exchange rate, the amount comes to {amount}, which differs from the value in euros by more than {share}. Check that you entered the rate for one euro.',
  },
  RECEIPT_WORTHLESS: {
    fr: 'La valeur en euros serait nulle ou trop grande. Vérifiez le montant et le taux.',
    en: 'The value in euros would be zero or too large. Check the amount and the rate.',
  },
  SPENT_BELOW_RECEIPTS: {
    fr: 'Les justificatifs en devises totalisent {amount}. Incluez-les dans le montant dépensé.',
    en: 'The receipts in other currencies add up to {amount}. Include them in the amount spent.',
  },
  NO_INSTRUMENT: { fr: 'Cochez au moins un instrument.', en: 'Tick at least one instrument.' },
  CAP_UNDER_FLOOR: { fr: 'Le plafond est inférieur au plancher.', en: 'The maximum is below the minimum.' },
  CALL_NOT_OPEN: { fr: 'Cet appel n’est pas ouvert aujourd’hui.', en: 'This call is not open today.' },
  CALL_CHANGED: {
    fr: 'Une nouvelle version de l’appel vient d’être publiée. Relisez le formulaire, puis renvoyez-le.',
    en: 'A new version of the call has just been published. Check the form, then send it again.',
  },
  TRACK_REMOVED: {
    fr: 'Un volet publié peut être modifié, mais pas supprimé.',
    en: 'A published track can be edited, but not removed.',
  },
  NOTHING_CHANGED: { fr: 'Vous n’avez rien modifié.', en: 'You have not changed anything.' },
  RULES_NEED_VERSION: {
    fr: 'Cet appel a déjà un règlement ou des demandes. Joignez le nouveau règlement en publiant une nouvelle version.',
    en: 'This call already has a rules document or applications. Attach the new rules by publishing a new version.',
  },
  FILE_REQUIRED: { fr: 'Choisissez un fichier.', en: 'Choose a file.' },
  CONDITION_BROKEN: {
    fr: 'Dans le questionnaire, « {text} » dépend de ce que vous retirez. Modifiez d’abord sa condition.',
    en: 'In the questionnaire, “{text}” depends on something that you are removing. Change its condition first.',
  },
  OVER_CAP: {
    fr: 'Le total de ce bénéficiaire atteindrait {amount}, mais le volet « {text} » est plafonné à {limit}.',
    en: 'This beneficiary’s total would be {amount}, but the “{text}” track is capped at {limit}.',
  },
  UNDER_FLOOR: {
    fr: 'Le montant demandé est de {amount}, mais le minimum du volet « {text} » est de {limit}.',
    en: 'The amount requested is {amount}, but the minimum for the “{text}” track is {limit}.',
  },
  OVER_COST_SHARE: {
    fr: 'Le montant demandé est de {amount}, mais l’appel finance au plus {share} du coût, soit {limit}.',
    en: 'The amount requested is {amount}, but the call funds at most {share} of the cost ({limit}).',
  },
  SHARES_NOT_WHOLE: {
    fr: 'Les parts des versements doivent totaliser 100 %. Vous pouvez laisser la dernière vide : elle reçoit le reste.',
    en: 'The shares of the payments must add up to 100%. You can leave the last one blank, and it will take the rest.',
  },
  SIGNATURE_NOT_FIRST: {
    fr: 'Seul le premier versement peut avoir lieu à la signature.',
    en: 'Only the first payment can be made on signature.',
  },
  FINAL_NOT_LAST: {
    fr: 'Seul le dernier versement peut dépendre du rapport final.',
    en: 'Only the last payment can depend on the final report.',
  },
  NOT_THE_SCHEDULE: {
    fr: 'Le nombre de tranches diffère de l’échéancier de l’appel. Videz ce champ et saisissez le montant de chaque tranche.',
    en: 'The number of instalments differs from the call’s schedule. Clear this field and enter the amount of each instalment.',
  },
  SPENT_NOT_SUM: {
    fr: 'Les postes de dépense totalisent {amount}. Corrigez le total, ou laissez-le vide.',
    en: 'The cost items add up to {amount}. Correct the total, or leave it blank.',
  },
  OVER_CLAIMED: {
    fr: 'Vous écartez {amount}, mais le rapport ne déclare que {limit} pour ce poste.',
    en: 'You are rejecting {amount}, but the report claims only {limit} for this item.',
  },
  REJECTED_REQUIRED: {
    fr: 'Saisissez le montant écarté, ou effacez son motif.',
    en: 'Enter the amount rejected, or clear its reason.',
  },
  OUTCOME_CHANGED: {
    fr: 'Le résultat a changé depuis son affichage. Vérifiez-le, puis enregistrez de nouveau.',
    en: 'The outcome has changed since it was shown. Check it, then save again.',
  },
  PAYMENT_UNDER_WAY: {
    fr: 'Un ordre de paiement de {amount} est déjà à la banque ou chez le comptable public. Enregistrez d’abord son paiement, ou annulez-le.',
    en: 'A payment order for {amount} is already with the bank or the public accountant. Record its payment or cancel it first.',
  },
  COSTS_AS_BEFORE: {
    fr: 'Les dépenses écartées et leurs motifs n’ont pas changé.',
    en: 'The rejected costs and their reasons have not changed.',
  },
  COST_OVER_CAP: {
    fr: 'L’appel plafonne le poste « {text} » à {limit}. Écartez encore {amount} sur ce poste.',
    en: 'The call caps the item “{text}” at {limit}. Reject a further {amount} on this item.',
  },
  OVER_SPENT_SHARE: {
    fr: 'Le montant à payer est de {amount}, mais l’appel finance au plus {share} des dépenses justifiées. Vous pouvez encore payer {limit}.',
    en: 'The amount to pay is {amount}, but the call funds at most {share} of the documented costs, so only {limit} can still be paid.',
  },
  LINKED_SIREN_INVALID: {
    fr: '« {text} » n’est pas un SIREN. Saisissez neuf chiffres pour chaque entreprise, séparés par des virgules.',
    en: '“{text}” is not a SIREN. Enter nine digits for each company, separated by commas.',
  },
  OVER_DE_MINIMIS: {
    fr: 'Les aides de minimis atteindraient {amount} sur trois ans ; le plafond est de {limit} (règlement (UE) {text}, art. 3).',
    en: 'De minimis aid would reach {amount} over three years; the ceiling is {limit} (Regulation (EU) {text}, art. 3).',
  },
  REGIME_REQUIRED: {
    fr: 'Selon Sirene, l’activité principale de ce bénéficiaire est l’agriculture ou la pêche. Indiquez d’abord le régime de l’aide dans « Modifier le calcul de minimis », sur la page du dossier.',
    en: 'According to Sirene, this beneficiary’s main activity is farming or fishing. First state the aid’s regime under “Edit the de minimis calculation”, on the application’s page.',
  },
  DE_MINIMIS_UNEXPLAINED: {
    fr: 'Ce bénéficiaire a déclaré plus d’aides de minimis dans une autre demande, et le plafond de {limit} serait dépassé. Expliquez d’abord l’écart depuis la page du dossier.',
    en: 'This beneficiary declared more de minimis aid in another application, and the ceiling of {limit} would be exceeded. Go to the application’s page and explain the difference first.',
  },
  OVER_PROJECT_COST: {
    fr: 'Le total des tranches est de {amount}. L’appel finance au plus {share} du coût du projet, soit {limit}.',
    en: 'The instalments add up to {amount}, but the call funds at most {limit} ({share} of the project’s cost).',
  },
  OVER_ASKED: {
    fr: 'Le total des tranches est de {amount} ; la demande est de {limit}.',
    en: 'The instalments add up to {amount}; the application is for {limit}.',
  },
  NOT_ATTESTED: { fr: 'Cochez cette case pour continuer.', en: 'Tick this box to continue.' },
  DIRECT_INVESTMENT: {
    fr: 'Cet appel finance des accélérateurs, pas les start-up qu’ils accompagnent.',
    en: 'This call funds accelerators, not the startups that they support.',
  },
  NOT_ELIGIBLE: {
    fr: 'Si cette condition n’est pas remplie, refusez la demande en indiquant ce motif.',
    en: 'If this condition is not met, refuse the application and give this as the reason.',
  },
  NOT_MINORITY: {
    fr: 'L’appel exige que le fonds détienne moins de {share} du capital, participations antérieures comprises.',
    en: 'The call requires the fund to hold less than {share} of the capital, including earlier stakes.',
  },
  SEAT_REQUIRED: {
    fr: 'L’appel exige un siège dans la gouvernance.',
    en: 'The call requires a seat on a governing body.',
  },
  PARI_PASSU_REQUIRED: {
    fr: 'L’appel exige les mêmes conditions que les investisseurs privés.',
    en: 'The call requires the same terms as the private investors.',
  },
  PRIVATE_SHARE: {
    fr: 'Les apports privés connus s’élèvent à {amount} sur un total de {limit} ; l’appel en exige {share}.',
    en: 'Known private contributions are {amount} out of a total of {limit}, but the call requires a private share of at least {share}.',
  },
  ...voidVotes,
  LETTER_FIELD_UNKNOWN: {
    fr: 'Le modèle de lettre cite une question que cet appel ne pose pas : {text}. Choisissez un autre modèle.',
    en: 'The letter template quotes a question that this call does not ask: {text}. Choose another template.',
  },
  NO_VOTE: {
    fr: 'Le comité d’engagement n’a pas approuvé ces conditions.',
    en: 'The investment committee has not approved these terms.',
  },
  NOT_NOW: {
    fr: 'Cette action n’est pas possible à cette étape du dossier.',
    en: 'This action is not available at this stage of the application.',
  },
  CHANGED_MEANWHILE: {
    fr: 'Le dossier a changé pendant votre saisie. Vérifiez-le, puis renvoyez le formulaire.',
    en: 'The application changed while you were editing. Check it, then send the form again.',
  },
  ROWS_CHANGED: {
    fr: 'La sélection a changé pendant votre saisie. Vérifiez-la, puis renvoyez le formulaire.',
    en: 'The selection changed while you were editing. Check it, then send the form again.',
  },
  TOO_LATE: {
    fr: 'Le délai pour accepter a pris fin le {day}.',
    en: 'The deadline for accepting was {day}.',
  },
  AGREEMENT_REQUIRED: {
    fr: 'Vos subventions de l’année imposent une convention (seuil de {limit}) : joignez la convention signée (loi 2000-321, art. 10).',
    en: 'Your grants for the year require an agreement (threshold of {limit}): attach the signed agreement (law 2000-321, art. 10).',
  },
  WAS_AWARDED: {
    fr: 'Cette aide a déjà été attribuée le {day}. Rien n’a été modifié.',
    en: 'Funding was already awarded for this application on {day}. Nothing was changed.',
  },
  WAS_REFUSED: {
    fr: 'Cette demande a déjà été refusée le {day}. Rien n’a été modifié.',
    en: 'This application was already refused on {day}. Nothing was changed.',
  },
  WAS_WITHDRAWN: {
    fr: 'Cette demande a été retirée le {day}. Rien n’a été modifié.',
    en: 'This application was withdrawn on {day}. Nothing was changed.',
  },
  RATE_WITHOUT_UNIT: {
    fr: 'Écrivez le taux comme la convention doit le dire, par exemple « 2,5 % par an ».',
    en: 'Write the rate as the agreement should state it, for example “2.5% a year”.',
  },
  REPAYMENT_REQUIRED: {
    fr: 'Remplissez ce champ : la convention doit dire comment la somme est remboursée, sauf si un contrat est joint aux conditions.',
    en: 'Fill in this field. The agreement must say how the money is repaid, unless a contract is attached to the terms.',
  },
  REPAYMENT_FIRST: {
    fr: 'Les conditions de remboursement ou de sortie ont été écrites pour un autre montant. Modifiez-les sur la page du dossier.',
    en: 'The repayment or exit terms were written for another amount. Change them on the application’s page.',
  },
  TERMS_FIRST: {
    fr: 'Proposez d’abord les conditions sur la page du dossier (part du capital, siège ou co-investisseurs).',
    en: 'First propose terms on the application’s page (stake, seat or co-investors).',
  },
  ABOVE_REQUEST: {
    fr: 'Le montant de {amount} dépasse le montant demandé, {limit}.',
    en: '{amount} is more than the {limit} requested.',
  },
  COPY_REQUIRED: { fr: 'Joignez la convention signée.', en: 'Attach the signed agreement.' },
  COPY_WRONG_TYPE: {
    fr: '« {text} » n’est ni un PDF ni une image. Joignez la convention signée au format PDF, PNG ou JPEG.',
    en: '“{text}” is not a PDF or an image. Attach the signed agreement as a PDF, PNG or JPEG file.',
  },
  COPY_DAMAGED: {
    fr: '« {text} » est un PDF incomplet ou endommagé. Numérisez ou enregistrez de nouveau le document.',
    en: '“{text}” is an incomplete or damaged PDF. Scan or save the document again.',
  },
  COPY_TOO_SMALL: {
    fr: 'L’image « {text} » est trop petite pour être lisible. Numérisez de nouveau la convention.',
    en: 'The image “{text}” is too small to read. Scan the agreement again.',
  },
  COPY_UNSIGNED: {
    fr: '« {text} » est le document que vous avez téléchargé, sans signature. Joignez l’exemplaire signé.',
    en: '“{text}” is the document that you downloaded, without a signature. Attach the signed copy.',
  },
  COPY_NOT_ACCEPTED: {
    fr: 'Le gestionnaire doit accepter la convention signée avant tout paiement.',
    en: 'The manager must accept the signed agreement before any payment.',
  },
  COPY_ORDERED: {
    fr: 'Un ordre de paiement est en cours. Annulez-le d’abord.',
    en: 'A payment order is in progress. Cancel it first.',
  },
  SPENT_REQUIRED: {
    fr: 'Saisissez le montant dépensé.',
    en: 'Enter the amount spent.',
  },
  RECEIPTS_REQUIRED: {
    fr: 'Joignez les justificatifs des dépenses.',
    en: 'Attach the receipts for the costs.',
  },
  BANK_REFERENCE_REQUIRED: {
    fr: 'Recopiez la référence du relevé bancaire.',
    en: 'Enter the reference shown on the bank statement.',
  },
  AMENDED_SINCE: {
    fr: 'Un avenant a fixé les montants engagés. Pour les modifier, faites un nouvel avenant.',
    en: 'The committed amounts were set by an amendment. To change them, make another amendment.',
  },
  UNDER_PAYABLE: {
    fr: 'La tranche {text} passerait à {amount}, mais {limit} sont déjà payés ou à payer.',
    en: 'Instalment {text} would be {amount}, but {limit} is already paid or payable.',
  },
  NO_TRANCHE: {
    fr: 'Gardez au moins une tranche. Pour annuler l’aide, dégagez son solde.',
    en: 'Keep at least one instalment. To cancel the award, release its balance.',
  },
  NO_CHANGE: {
    fr: 'Modifiez au moins un montant, une date, une condition ou le bénéficiaire.',
    en: 'Change at least one amount, date or condition, or the beneficiary.',
  },
  HOLDER_BUSY: {
    fr: 'Un paiement ou un recouvrement est en cours. Terminez-le ou annulez-le avant de changer de bénéficiaire.',
    en: 'A payment or a recovery is in progress. Finish or cancel it before changing the beneficiary.',
  },
  HOLDER_INTERESTED: {
    fr: 'Vous avez ou avez eu un rôle dans cette organisation. Un autre gestionnaire doit traiter cet avenant.',
    en: 'You have or had a role in this organisation. Another manager must handle this amendment.',
  },
  SIGNED_AMENDMENT_REQUIRED: {
    fr: 'Les subventions de l’année imposent une signature (seuil de {limit}) : joignez l’avenant signé (loi 2000-321, art. 10).',
    en: 'The grants for the year require a signature (threshold of {limit}): attach the signed amendment (law 2000-321, art. 10).',
  },
  NEW_ACCOUNT_NEEDED: {
    fr: 'Le bénéficiaire doit d’abord indiquer son compte bancaire.',
    en: 'The beneficiary must enter their bank details first.',
  },
  OVER_OUTSTANDING: {
    fr: 'Vous demandez {amount}, mais {limit} au plus peuvent être récupérés sur les sommes versées.',
    en: 'You are asking for {amount}, but at most {limit} of what was paid can be recovered.',
  },
  OVER_NOTICE: {
    fr: 'Le titre de recette est de {amount}, mais le courrier préalable annonçait {limit}. Pour demander plus, envoyez un nouveau courrier.',
    en: 'The repayment claim is for {amount}, but the notice sent to the beneficiary said {limit}. To ask for more, send a new notice.',
  },
  CALCULATION_UNCHANGED: {
    fr: 'Ce calcul est celui du courrier préalable, qui annonçait {limit}. Modifiez-le pour expliquer le montant de {amount}.',
    en: 'This is the calculation from the notice, which was for {limit}. Edit it to explain the amount of {amount}.',
  },
  REPLY_AWAITED: {
    fr: 'Le bénéficiaire peut répondre jusqu’au {day}. Attendez sa réponse ou la fin de ce délai (code des relations entre le public et l’administration, art. L122-1).',
    en: 'The beneficiary can reply until {day}. Wait for the reply or for that date to pass (French Code of Relations between the Public and the Administration, art. L122-1).',
  },
  UNDER_SETTLED: {
    fr: 'Le titre de recette passerait à {amount}, mais {limit} sont déjà encaissés ou passés en perte.',
    en: 'The repayment claim would be {amount}, but {limit} has already been received or written off.',
  },
  OVER_CLAIM: {
    fr: 'Vous saisissez {amount}, mais il reste {limit} à recouvrer sur ce titre.',
    en: 'You entered {amount}, but {limit} is left to recover on this claim.',
  },
  RETURN_KNOWN: {
    fr: 'Ce virement est déjà enregistré dans ce dossier.',
    en: 'This transfer is already recorded for this award.',
  },
} as const;
