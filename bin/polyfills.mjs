// What Node 20 lacks of ES2024, the library that tsconfig.json allows the source to use.
import 'core-js/modules/es.array-buffer.detached.js';
import 'core-js/modules/es.array-buffer.transfer.js';
import 'core-js/modules/es.array-buffer.transfer-to-fixed-length.js';
import 'core-js/modules/es.map.group-by.js';
import 'core-js/modules/es.object.group-by.js';
import 'core-js/modules/es.promise.with-resolvers.js';
