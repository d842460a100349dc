// The words that lists use for sectors, in French and English, separated by commas. They are compared by `sectorKey`.
// `word*` stands for every word that starts so. `=word` counts only as a whole label: "space", but not "office space".
import type { Domain } from '../core/vocabulary.rules.ts';

interface SectorWords {
  /** Other names of the sector itself. */
  readonly same: string;
  /** Trades and products within it. */
  readonly narrower: string;
}

export const sectorWords: Readonly<Record<Domain, SectorWords>> = {
  energy: {
    same: '=power, energy tech',
    narrower: `energ*, hydrogen*, solaire, solar, photovolta*, eolien*, wind power, batterie, nucle*,
      electricit*, smart grid, renewable, renouvelable, enr, oil, gas, gaz, petrole, biogaz,
      biofuel, geotherm*, autoconsommation, utilities`,
  },
  health: {
    same: 'healthcare, sante humaine',
    narrower: `health*, e-health, e-sante, medtech, medic*, medec*, biotech*, biolog*, biopharma*, pharma*,
      life science, sciences de la vie, sciences du vivant, diagnostic, therap*, telemed*,
      hopital, hospital, clinique, clinical, patient, soin, dental, dentaire, dentist*, chirurg*,
      surgery, oncolog*, cancer*, radiolog*, patholog*, genom*, neuro*, femtech, wellness,
      wellbeing, bien-etre, silver economy, veterina*`,
  },
  connected_objects: {
    same: 'iot, internet of things, internet des objets, connected objects, sensor, capteur',
    narrower: 'wearable, domotique, smart home, rfid, nfc, embedded, systeme embarque',
  },
  microelectronics: {
    same: 'semiconductor, semi-conducteur',
    narrower: 'electroni*, nanotech*, nanoelectroni*, quantum, quantique, circuit integre',
  },
  imaging: {
    same: '',
    narrower: 'image, photoni*, optique, optics, optroni*, laser, lidar',
  },
  industry: {
    same: 'manufacturing, industrial, industriel',
    narrower: `industr*, smart industry, usine, factory, fabrication, mecani*, mechanical, mecatroni*,
      metallurg*, machinery, usinage, soudage, 3d printing, impression 3d, =maintenance,
      =engineering, =ingenierie`,
  },
  research: {
    same: 'r&d, recherche et developpement, research and development',
    narrower: '=science, scientifi*, laboratoire',
  },
  education: {
    same: 'formation, training',
    narrower: `educat*, edtech, e-learning, =learning, apprentissage, ecole, school, scolaire, etudiant,
      student, pedagog*, tutoring, formateur, cours, mooc`,
  },
  finance: {
    same: 'financial services, services financiers',
    narrower: `fintech, financ*, insur*, assur*, bank*, banque, bancaire, neobanque, payment, paiement,
      credit, lending, mortgage, invest*, epargne, wealth, gestion de patrimoine,
      asset management, crowdfunding, venture capital, private equity, trading, comptab*,
      accounting, factur*, invoicing, tresorerie, recouvrement`,
  },
  territory: {
    same: '',
    narrower: `smart city, ville intelligente, urbanisme, govtech, civic tech, government, public sector,
      secteur public, service public, marche public, collectivite, citoyen`,
  },
  commerce: {
    same: 'retail, =distribution, commerce de detail',
    narrower: `e-commerce, retail tech, marketplace, place de marche, shopping, e-shop, boutique,
      vente en ligne, vente a distance, achat, procurement, wholesale, negoce,
      grande distribution, consumer goods, biens de consommation, cashback, enchere`,
  },
  media: {
    same: '',
    narrower: `audiovisuel, audio, video, music, musique, streaming, podcast, presse, news, actualite,
      publishing, =edition, e-book, content, contenu, cinema, film, television, radio, photo,
      photograph*, social media, social network, reseau social, creator economy`,
  },
  security: {
    same: 'surete, safety',
    narrower: 'defense, defence, surveillance, videosurveillance, biometri*',
  },
  environment: {
    same: 'sustainability, developpement durable, ecologie, climate, climat',
    narrower: `environ*, cleantech, greentech, climate tech, ecotech, green it, ecolog*, eco-responsable,
      durabilite, recycl*, dechet, waste, water, eau, carbon, carbone, decarbon*,
      circular economy, economie circulaire, reemploi, biodiversit*, pollution, depollution, rse,
      esg, csr`,
  },
  mobility: {
    same: 'transport, transportation',
    narrower: `mobilit*, micromobilit*, transport*, automo*, vehicle, vehicule, voiture, velo, bike,
      e-bike, moto, covoiturage, carpooling, parking, ferroviaire, rail, naval, maritime, nauti*,
      bateau, vtc, taxi, borne de recharge`,
  },
  sport: {
    same: '',
    narrower: 'sport*, fitness, outdoor, football, cyclisme, randonnee, ski, activite physique',
  },
  software: {
    same: `enterprise software, =it, informatique, information technology, edition de logiciels,
      editeur de logiciels, =enterprise, app, application`,
    narrower: `saas, cloud, hosting, hebergement web, data center, web, internet, website, =digital,
      =numerique, transformation numerique, digital transformation, digitalisation, mobile app,
      android, ios, api, erp, no-code, low-code, devops, devtools, developer tools, open source,
      database, base de donnees, systeme d'information, productivity, tic, ict, esn, it services`,
  },
  ai: {
    same: 'ia, machine learning, =ml, apprentissage automatique',
    narrower: `deep learning, genai, llm, nlp, natural language processing, computer vision,
      vision par ordinateur, chatbot, data, donnee, big data, analytics, business intelligence`,
  },
  cybersecurity: {
    same: 'cyber, infosec, securite informatique, it security, information security',
    narrower: `cyber*, pentest, cryptograph*, data protection, protection des donnees, privacy,
      network security`,
  },
  agriculture: {
    same: 'farming',
    narrower: `agri*, agtech, agrotech, agronom*, agroecolog*, elevage, livestock, viticult*, aquacult*,
      horticult*, forestry, sylvicult*`,
  },
  real_estate: {
    same: '',
    narrower: 'immo*, proptech, logement, housing, coliving, colocation, coworking, foncier',
  },
  construction: {
    same: 'btp, batiment, =building, travaux publics',
    narrower: `contech, construct*, architecture, renovation, chantier, genie civil, civil engineering,
      bim, smart building`,
  },
  travel: {
    same: 'tourisme, tourism, voyage',
    narrower: `travel*, touris*, hotel*, hospitality, accommodation, vacances, holiday, camping,
      business travel`,
  },
  hr: {
    same: 'rh, recruitment, recruiting, recrutement, job, emploi, jobs recruitment',
    narrower: `hr tech, rh tech, sirh, talent, staffing, hiring, interim, paie, payroll, future of work,
      freelance, teletravail, remote work, qvt, bien-etre au travail, employeur,
      employee engagement, competence, onboarding`,
  },
  legal: {
    same: 'droit, law, legal services',
    narrower: `legaltech, regtech, avocat, lawyer, notaire, justice, compliance, conformite, rgpd, gdpr,
      intellectual property, propriete intellectuelle, signature electronique`,
  },
  marketing: {
    same: 'advertising, publicite',
    narrower: `martech, adtech, ads, publicitaire, communication, crm, seo, referencement, influence*,
      emailing, branding, =sales, sales tech, prospection, fidelisation, loyalty, relation client,
      avis client, customer, public relations, relations presse, market research, etude de marche`,
  },
  fashion: {
    same: 'mode, beauty, beaute, wellness beauty',
    narrower: `fashion*, beauty tech, luxe, luxury, cosmeti*, parfum*, textile, apparel, clothing,
      vetement, habillement, chaussure, footwear, bijou*, jewel*, maroquinerie, couture`,
  },
  food: {
    same: 'food and beverage, food and drink',
    narrower: `food*, aliment*, agroalimentaire, agrifood, restaurant, restauration, catering, boisson,
      beverage, vin, wine*, biere, nutrition, gastronomie, boulangerie, epicerie, grocery, cooking`,
  },
  logistics: {
    same: 'supply chain, =supply',
    narrower: 'logisti*, livraison, delivery, fret, freight, shipping, entrepot, warehous*, last mile',
  },
  aerospace: {
    same: 'aeronautique, aeronautics, aerospatial, =spatial, =space, =espace',
    narrower: 'spacetech, new space, aviation, avion, aircraft, drone, satellite',
  },
  robotics: {
    same: 'robot',
    narrower: 'robot*, cobot*',
  },
  telecom: {
    same: 'telecommunication, connectivity, connectivite',
    narrower: '5g, telephon*, wireless, fibre optique',
  },
  materials: {
    same: 'chimie, chemicals, chemistry, materiaux',
    narrower: 'chimique, plasturgie, plastic, plastique, polymer*, composite, emballage, packaging',
  },
  gaming: {
    same: 'video game, game, jeu',
    narrower: 'e-sport, gamification, game tech',
  },
  virtual_reality: {
    same: `realite virtuelle, realite augmentee, augmented reality, realite mixte, mixed reality, vr,
      =ar, xr, 3d`,
    narrower: 'metavers*, immersi*, visite virtuelle',
  },
  blockchain: {
    same: 'web3, crypto',
    narrower: 'cryptocurrency, cryptomonnaie, cryptoactif, nft, =defi, bitcoin',
  },
  culture: {
    same: 'loisir, leisure, entertainment, divertissement',
    narrower: `culturel*, cultural, art, musee, museum, spectacle, event, event tech, evenement*,
      billetterie, ticketing, creative industries, industries creatives`,
  },
  home: {
    same: 'maison, home living, famille, family',
    narrower: `habitat, decoration, furniture, ameublement, mobilier, bricolage, jardin*, electromenager,
      appliance, kids, enfant, bebe, baby, parenting, puericulture, jouet, toy, pet, pet tech,
      animal de compagnie, service a la personne, service aux particuliers, a domicile`,
  },
  consulting: {
    same: `conseil, =services, business services, b2b services, professional services,
      services aux entreprises`,
    narrower: 'consultant, audit, outsourcing, externalisation, accompagnement, coaching',
  },
  social_impact: {
    same: '=impact, ess, economie sociale et solidaire, inclusion',
    narrower: `tech for good, tech4good, diversit*, accessibilit*, handicap, disability, solidarite,
      solidaire, entraide, benevolat, non-profit, philanthrop*`,
  },
};

/** They give way to any other sector in a label: « logiciel de paie » is human resources, "food industry" is food. */
export const generalSectors: readonly Domain[] = [
  'software',
  'ai',
  'industry',
  'research',
  'commerce',
  'consulting',
  'home',
];

/** Usual sectors that belong to no shipped one. */
export const standaloneWords = 'deeptech, hardware, lifestyle, design, dating, artisanat';

/** Labels that name no trade. */
export const emptyWords: string = `autre, other, divers, misc, miscellaneous, various, general, generaliste, tous, all, aucun,
      none, null, nan, n/a, nc, nd, tbd, inconnu, inconnue, unknown, undefined, unspecified,
      uncategorized, uncategorised, unclassified, a definir, a preciser, a completer, sans objet,
      sans, no, multi, startup, scale-up, entreprise, company, pme, french tech, tech, technology,
      innovation, business, b2b, b2c, b2b2c, b2g, btob, btoc`;

/** Usual sub-sectors that have several names. Each line is one sector. */
export const equivalentWords: readonly string[] = [
  'agritech, agtech, agrotech',
  'assurance, insurance',
  'assurtech, insurtech',
  'automobile, automotive',
  'application mobile, app mobile, mobile app',
  'bien-etre, wellness, wellbeing',
  'biotech, biotechnology',
  'contech, construction tech',
  'defense, defence',
  'dispositif medical, medical device',
  'e-sante, sante numerique, e-health, digital health',
  'economie circulaire, circular economy',
  'edtech, education tech',
  'hr tech, rh tech',
  'impression 3d, 3d printing',
  'luxe, luxury',
  'musique, music',
];
