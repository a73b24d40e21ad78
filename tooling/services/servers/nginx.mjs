import { acceptsConnections } from './tcp.mjs';

/** Debian's build has these below /var/lib/nginx, which only root may create. */
const temporaryPaths = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map((name) => `${name}_temp_path ${name};`);

/**
 * A reverse proxy. The caller gives the content of the `http` block in the file `site.conf`, whose server has
 * `include listen.conf;` in place of its `listen`.
 * @type {import('../catalog.mjs').Server}
 */
export const nginx = {
  ports: 1,
  // It needs no privileges, and so runs alike for every user.
  refusesRoot: true,
  url: ({ ports: [port] }) => `http://127.0.0.1:${port}`,
  files: ({ ports: [port] }) => ({
    'listen.conf': `listen 127.0.0.1:${port};\n`,
    'site.conf': 'server { include listen.conf; }\n',
    'nginx.conf': [
      'daemon off;',
      // Workers would outlive a master that is killed.
      'master_process off;',
      'pid nginx.pid;',
      'error_log stderr;',
      // As in the nginx.conf that Debian ships.
      'events { worker_connections 768; }',
      `http { access_log off; ${temporaryPaths.join(' ')} include site.conf; }`,
      '',
    ].join('\n'),
  }),
  args: ({ folder }) => ['-e', 'stderr', '-p', folder, '-c', 'nginx.conf'],
  isReady: acceptsConnections,
};
