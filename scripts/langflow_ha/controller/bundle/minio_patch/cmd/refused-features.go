// SPDX-License-Identifier: AGPL-3.0-or-later
//
// The langflow-ha project added this file to MinIO in January 2027. Unlike the rest of that project,
// it is under MinIO's licence, the GNU Affero General Public License, version 3 or later.
//
// It turns off the features that have published flaws. The kit uses none of them.

package cmd

import (
	"net/http"
	"slices"
	"strings"

	xhttp "github.com/minio/minio/internal/http"
	"github.com/minio/mux"
)

// The MD5 of the kit's build of this commit without this file.
const unpatchedChecksum = "6f7e31aa82c6b4942e38cf20eaa84808"

func init() {
	globalMiddlewares = append(globalMiddlewares, refuseFlawedFeatures)

	// An upload by HTML form has its headers in the body, which the middleware does not read.
	supportedHeaders = slices.DeleteFunc(supportedHeaders, isReplicationHeader)

	// A member joins only peers that report its own checksum. Both builds store and exchange the same
	// data, so they may run together during a rolling restart. Remove this for another commit of MinIO.
	binaryChecksum = unpatchedChecksum
}

func isReplicationHeader(name string) bool {
	return strings.HasPrefix(strings.ToLower(name), "x-minio-replication-")
}

// flawedFeature names the refused feature that a request asks for, or returns "".
func flawedFeature(r *http.Request) string {
	// CVE-2026-41145, CVE-2026-40344
	if slices.Contains(r.Header.Values(xhttp.AmzContentSha256), unsignedPayloadTrailer) {
		return "unsigned trailers"
	}
	// CVE-2026-40344
	if len(r.Header.Values(xhttp.AmzSnowballExtract)) > 0 {
		return "archive extraction"
	}
	// CVE-2026-34204. MinIO takes an object's metadata from the query too.
	for _, fields := range []map[string][]string{r.Header, r.URL.Query()} {
		for name := range fields {
			if isReplicationHeader(name) {
				return "replication headers"
			}
		}
	}
	// The router's own choice decides, so no other spelling of the URL reaches these two handlers.
	if route := mux.CurrentRoute(r); route != nil {
		// CVE-2026-39414
		if queries, _ := route.GetQueriesTemplates(); slices.Contains(queries, "select=") {
			return "S3 Select"
		}
		// CVE-2026-42600. Members never send this request.
		if path, _ := route.GetPathTemplate(); strings.HasSuffix(path, storageRESTMethodReadMultiple) {
			return "ReadMultiple"
		}
	}
	return ""
}

func refuseFlawedFeatures(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		feature := flawedFeature(r)
		if feature == "" {
			next.ServeHTTP(w, r)
			return
		}
		reason := "This build of MinIO refuses " + feature + " because of a published flaw."
		if feature == "unsigned trailers" {
			reason += " Set AWS_REQUEST_CHECKSUM_CALCULATION=when_required for an AWS client."
		}
		refusal := APIError{Code: "NotImplemented", Description: reason, HTTPStatusCode: http.StatusNotImplemented}
		writeErrorResponse(r.Context(), w, refusal, r.URL)
	})
}
