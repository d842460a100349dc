// Words that people use for the same thing in Totem, in French and English. One group a line.

/** They tell what to do, and alone do not tell on which page. */
export const verbGroups = `
ajouter créer nouveau nouvelle nouvel saisir enregistrer entrer déclarer lancer ouvrir organiser préparer planifier monter add create new enter record start launch open organise organize prepare plan schedule
modifier changer corriger éditer remplacer actualiser régler configurer paramétrer personnaliser définir fixer choisir edit change correct update replace configure customise customize set fix choose pick
supprimer retirer effacer enlever annuler révoquer delete remove erase cancel revoke
voir consulter afficher trouver chercher retrouver liste lister suivre suivi gérer connaître see view show find search list track follow manage
publier diffuser annoncer partager publish announce share
valider accepter approuver vérifier contrôler traiter relire approve accept check verify review process
envoyer transmettre déposer soumettre send submit`;

export const subjectGroups = `
organisation entreprise startup société structure acteur boîte pme company business firm organization
annuaire répertoire registre base crm directory database
fiche profil profile
collègue utilisateur collaborateur équipier stagiaire alternant associé cofondateur colleague user teammate coworker intern staff cofounder
droit rôle permission habilitation accès mandat right access
inviter invitation invite
adhérent adhésion adhérer membre member membership join
cotisation abonnement dues fee subscription
impayé retard retardataire unpaid overdue late arrears outstanding owe
relancer relance rappel rappeler remind reminder chase
payer payé paiement versement verser virement règlement acompte pay paid payment transfer disburse instalment
tarif prix barème montant rate price amount
facture reçu justificatif invoice receipt
exporter export sortir télécharger extraire extraction récupérer download extract
importer import charger téléverser upload load
tableur excel xlsx xls csv ods fichier spreadsheet file sheet
courriel mail email mailing emailing message newsletter infolettre publipostage
écrire rédiger contacter write draft
événement évènement agenda atelier conférence meetup soirée afterwork apéro webinaire déjeuner rencontre forum hackathon matinale breakfast lunch networking event workshop webinar calendar party
inscrit inscription participant billet présence émargement pointer présent venu attend came attendee registration ticket attendance guest rsvp
enquête sondage questionnaire formulaire baromètre survey poll form
actualité actu article blog communiqué news post announcement
couleur thème apparence charte design marque colour color appearance branding brand
logo logotype emblème blason icône emblem icon
image photo illustration bannière visuel picture banner
statistique stats chiffre indicateur kpi statistics figure indicator metric number
graphique diagramme courbe chart graph
emploi effectif salarié employé job headcount employee workforce
levée levé investissement fundraising raised round investment
rapport bilan report reporting
doublon double twice identique fusionner dédoublonner duplicate merge deduplicate
secteur domaine filière catégorie thématique étiquette tag sector category industry
colonne champ attribut column field attribute
commune ville agglomération town city municipality
carte cartographie géolocaliser map geocode
label labellisation labelliser labellisé labelling
appel vague concours aap ami trophée call competition contest challenge
candidature dossier candidat candidater postuler application applicant apply submission
jury juré expert évaluateur juror judge reviewer evaluator
noter évaluer évaluation notation score assess evaluate grade
aide subvention financement grant subsidy funding award
enveloppe budget crédit dotation envelope
champion lauréat palmarès pépite promotion cohorte classement top meilleur best gagnant winner cohort ranking
mission salon délégation étranger voyage abroad fair expo trip
presse journaliste média press journalist
traduire traduction anglais langue translate translation english language
fréquentation visite visiteur audience trafic analytics traffic visit visitor
sauvegarde sauvegarder backup
restaurer rétablir restore recover undo
historique journal trace history log audit
rgpd gdpr cnil confidentialité privacy
confidentiel privé secret confidential private
réglage paramètre configuration préférence option setting
désactiver masquer cacher activer disable hide enable
séance réunion session meeting sitting
élu conseiller councillor councilor
convoquer convocation convene summon
procuration pouvoir proxy
vote voter scrutin ballot
pv verbal rendu minutes
délibération resolution
échéance délai limite deadline
banque bancaire iban rib bank
modèle gabarit template
courrier lettre letter
intégrer iframe widget wordpress embed
fermé fermeture liquidation faillite radié cessation closed closure bankrupt
rachat racheté acquisition acquired bought takeover
départ parti quitté démission ancien former leave resign
refuser refus rejeter refuse reject decline
attribuer accorder octroyer décider décision decide
rembourser remboursement reversement indu perçu overpayment repay refund clawback
prolonger reporter repousser décaler extend postpone
convention contrat avenant agreement contract amendment
attestation certificat badge certificate credential
argent fonds money fund cash
résultat impact result outcome
connexion connecter déconnecter déconnexion login logout signin
guide manuel documentation tutoriel help manual tutorial`;

export const ignoredWords = `
le la les un une des de du au aux et ou en sur dans par pour avec sans ce cet cette ces mon ma mes notre nos votre vos son sa ses leur leurs
je tu il elle on nous vous ils me se qui que qu quoi quel quelle quels quelles comment est sont ai ont pas ne plus tout tous toute toutes
veux voudrais peux puis faire mettre savoir donner obtenir encore depuis
the an of to in at for with from into and or my our your their his her its we you it this that these is are was has have had hasn haven
how much what who which where do does did can want need would like make get put give not yet all up out as by`;
