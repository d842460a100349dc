// Loaded before a built test or benchmark: Totem's V8 settings and its places.
import './engine.mjs';
import { preparePlaces } from './prepare-places.mjs';

await preparePlaces();
