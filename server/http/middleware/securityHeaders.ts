import type { RequestHandler } from 'express';
import helmet from 'helmet';

/**
 * Restricts the browser to this server: scripts, data, images and fonts may not come from another host, and no other site may embed the
 * page in a frame.
 *
 * @param hstsSeconds how long the browser uses only HTTPS for this host name; null without TLS
 */
export function securityHeaders(hstsSeconds: number | null): RequestHandler {
  return helmet({
    contentSecurityPolicy: {
      useDefaults: false,
      directives: {
        defaultSrc: ["'none'"],
        scriptSrc: ["'self'"],
        // antd adds <style> elements in the browser, and React sets style attributes. Both count as inline. Styles cannot run code,
        // and they cannot send data to other hosts, because the policy allows none.
        styleSrc: ["'self'", "'unsafe-inline'"],
        // Graphs are exported as images through data: and blob: URLs.
        imgSrc: ["'self'", 'data:', 'blob:'],
        fontSrc: ["'self'", 'data:'],
        connectSrc: ["'self'"],
        workerSrc: ["'self'"],
        manifestSrc: ["'self'"],
        baseUri: ["'none'"],
        formAction: ["'self'"],
        frameAncestors: ["'none'"],
        objectSrc: ["'none'"],
      },
    },
    // A proxy that terminates TLS sets this header itself. The header does not cover subdomains.
    strictTransportSecurity: hstsSeconds === null ? false : { maxAge: hstsSeconds, includeSubDomains: false },
    xFrameOptions: { action: 'deny' },
    referrerPolicy: { policy: 'no-referrer' },
  });
}
